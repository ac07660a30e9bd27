// Package quorum connects your server to Quorum Lab.
//
// One process answers for all servers of all runs, so all state has to be in Memory or on Disk. They and your messages
// can hold booleans, numbers, strings, slices, maps, pointers, and structs with exported fields. You don't need JSON
// tags: the stage shows CommitIndex as commitIndex. When a handler starts, no map is nil.
package quorum

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
	"unicode"
	"unsafe"
)

// Op is a client's request. Its Kind says which of the later fields it uses.
type Op struct {
	ID     int
	Kind   string
	Key    string `json:",omitempty"`
	Value  string `json:",omitempty"`
	Type   string `json:",omitempty"`
	Index  int    `json:",omitempty"`
	Order  string `json:",omitempty"`
	Item   string `json:",omitempty"`
	Amount int    `json:",omitempty"`
}

// Reply is an answer to a client. It can have the keys id, ok, value, term, type and index.
type Reply map[string]any

// Server is a pointer to a struct that embeds Node and has no other fields. Only Start is required.
type Server interface {
	Start()
	Request(client string, op Op)
	Message(from string, m any)
	Timer(name string)
	load() (memory reflect.Value, disk []stored)
}

// Node has a server's state, and the methods with which it acts.
type Node[M, D any] struct {
	ID      string   // This server's name, such as "n1".
	Servers []string // All servers, including this one.
	Peers   []string // The other servers.
	Memory  *M       // A struct that a crash resets to its zero value.
	Disk    *D       // A struct of Stored fields, which survive a crash.
}

// Request is called when a client's request arrives.
func (*Node[M, D]) Request(string, Op) {
	fail("A request arrived. Add the method Request(client string, op quorum.Op) to your server.")
}

// Message is called when a server's message arrives.
func (*Node[M, D]) Message(string, any) {
	fail("A message arrived. Add the method Message(from string, m any) to your server.")
}

// Timer is called when a timer expires.
func (*Node[M, D]) Timer(string) {
	fail("A timer expired. Add the method Timer(name string) to your server.")
}

// Send sends a message to a server. The message's type has to be one of those passed to Run.
func (*Node[M, D]) Send(to string, m any) {
	t := reflect.TypeOf(m)
	if t == nil || t.Kind() != reflect.Struct || t.Name() == "" {
		fail("You can't send a %T. Send a named struct by value, such as Vote{}.", m)
	}
	if kinds[t.Name()] != t {
		fail("The message %s isn't registered. Add %[1]s{} to the arguments of quorum.Run.", t.Name())
	}
	for _, f := range fieldsOf(t) {
		if f.name == "kind" {
			fail("A message's kind is the name of its type. Rename the field %s.", f.label)
		}
	}
	body := appendString([]byte(`{"kind":`), t.Name())
	emit("send", to, "body", append(appendFields(body, reflect.ValueOf(m)), '}'))
}

// Reply answers a client. Outside of Request, the reply needs the request's "id".
func (*Node[M, D]) Reply(client string, reply Reply) {
	for _, key := range SortedKeys(reply) {
		switch key {
		case "id", "ok", "value", "term", "type", "index":
		default:
			fail("Clients don't read %q in a reply. Use id, ok, value, term, type or index.", key)
		}
	}
	emit("reply", client, "body", marshal(reply))
}

// SetTimer starts or restarts a timer, which expires once after ms milliseconds.
func (n *Node[M, D]) SetTimer(name string, ms int) { n.SetRandomTimer(name, ms, ms) }

// SetRandomTimer is like SetTimer, but the lab picks a time in the range.
func (*Node[M, D]) SetRandomTimer(name string, minMs, maxMs int) {
	emit("set", name, "ms", []byte("["+strconv.Itoa(minMs)+","+strconv.Itoa(maxMs)+"]"))
}

// CancelTimer stops a timer. A crash stops all of them.
func (*Node[M, D]) CancelTimer(name string) { emit("cancel", name, "", nil) }

// Log shows a line in the run. Use it instead of fmt.Println. It works like Println, or like Printf if it starts with a format.
func (*Node[M, D]) Log(values ...any) {
	emit("log", withoutAddresses(strings.TrimSuffix(logLine(values), "\n")), "", nil)
}

// SortedKeys returns a map's keys in order. Ranging over the map itself gives a different order each time.
func SortedKeys[K ~string | ~int, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	if len(keys) > 1 {
		sort.Slice(keys, func(i, j int) bool { return keys[i] < keys[j] })
	}
	return keys
}

// Stored is a field of the disk. Each field is saved separately, and a crash can come between any two writes.
type Stored[T any] struct {
	field *field
	value T
	saved string // The value's JSON. It's empty until the handler uses the field.
	list  *list  // Where Get has found the value, if it's a slice of flat items.
}

// Get returns the value, which is zero before the first write. If you change it, save it with Set.
func (s *Stored[T]) Get() T {
	if s.saved == "" {
		value := reflect.ValueOf(&s.value).Elem()
		if s.saved = current.disk[s.name()]; s.saved == "" {
			makeMaps(value)
			s.saved = string(s.encode())
		} else if s.saved[0] == '[' && value.Kind() == reflect.Slice && isFlat(value.Type().Elem()) {
			s.list = current.lists[s.field.name]
			s.list.decode(value)
		} else {
			decode(s.saved, value)
		}
	}
	return s.value
}

// Set writes the value to the disk.
func (s *Stored[T]) Set(value T) {
	name := s.name()
	s.value = value
	data := s.encode()
	s.saved = string(data)
	emit("write", name, "value", data)
}

// Run answers the lab's calls until the input ends. Pass it one value of each message type.
func Run(server Server, messages ...any) {
	_, file, _, _ := runtime.Caller(1)
	folder, roots = filepath.Dir(file), []reflect.Type{reflect.TypeOf(server)}
	for _, m := range messages {
		t := reflect.Indirect(reflect.ValueOf(m)).Type()
		kinds[t.Name()], roots = t, append(roots, t)
	}
	debug.SetMaxStack(64 << 20) // Endless recursion would otherwise take a gigabyte.
	debug.SetGCPercent(400)     // Almost nothing outlives a call.
	var progress uint32
	go watch(&progress)
	fmt.Println(`{"quorum":1,"language":"go"}`)
	input := bufio.NewScanner(os.Stdin)
	input.Buffer(make([]byte, 64<<10), 64<<20)
	for input.Scan() {
		atomic.AddUint32(&progress, 1)
		answer := handle(server, input.Text())
		atomic.AddUint32(&progress, 1)
		if _, err := os.Stdout.Write(append(answer, '\n')); err != nil {
			return
		}
	}
}

// The rest of this file implements the protocol. You don't need it to write a server.

const (
	maxEffects   = 10000 // Far above the lab's limit. It keeps an endless loop from filling the machine's memory.
	maxDepth     = 100
	stuckSeconds = 4
)

type call struct {
	id, handler, from, name string
	servers                 []string
	lines                   bool
	body, memory            string            // JSON that is only decoded when it's needed.
	disk                    map[string]string // The same for each field.
	lists                   map[string]*list  // The fields that are lists.
}

var (
	current call
	effects []byte // Each one is followed by a comma.
	emitted int
	output  []byte
	lists   = map[[2]string]*list{} // By server and field.
	depth   int                     // How deep appendValue is inside a value.
	kinds   = map[string]reflect.Type{}
	fields  = map[reflect.Type][]*field{}
	flat    = map[reflect.Type]bool{}
	scratch []byte // The buffer in which disk fields are encoded.
	address = regexp.MustCompile(`0x[0-9a-f]{8,}`)
	verb    = regexp.MustCompile(`%[-+#0-9.]*[a-zA-Z]`)
	roots   []reflect.Type // The server and its messages.
	folder  string         // Where the source files are.
	frame   = regexp.MustCompile(`(?m)^((?:main\.|lab/).*)\n\t(?:.*/)?(.+\.go:\d+)`)
)

func handle(server Server, line string) (answer []byte) {
	defer func() {
		if problem := recover(); answer == nil {
			text := withoutAddresses(fmt.Sprint(problem))
			answer = marshal(map[string]any{"error": text, "at": place(debug.Stack())})
		}
	}()
	current, effects, emitted, depth = call{disk: map[string]string{}, lists: map[string]*list{}}, effects[:0], 0, 0
	eachItem(line, current.read)
	if t := reflect.TypeOf(server).Elem(); t.NumField() > 1 {
		fail("%s can only embed quorum.Node. Move its other fields to Memory or Disk.", t.Name())
	}
	memory, disk := server.load()
	switch current.handler {
	case "start":
		server.Start()
	case "request":
		var op Op
		decode(current.body, reflect.ValueOf(&op).Elem())
		server.Request(current.from, op)
	case "message":
		m := reflect.New(kinds[kindOf(current.body)]).Elem()
		decode(current.body, m)
		server.Message(current.from, m.Interface())
	case "timer":
		server.Timer(current.name)
	}
	for _, s := range disk {
		s.checkSaved()
	}
	output = append(appendValue(append(output[:0], `{"memory":`...), memory, "Memory"), `,"effects":[`...)
	output = append(append(output, bytes.TrimSuffix(effects, []byte(","))...), "]}"...)
	return output
}

// read takes one field of the call from the start of data, and returns the rest.
func (c *call) read(key, data string) string {
	if key == "disk" {
		return eachItem(data, c.readDiskField)
	}
	end := valueEnd(data)
	switch value := data[:end]; key {
	case "id":
		c.id = unquote(value)
	case "handler":
		c.handler = unquote(value)
	case "from":
		c.from = unquote(value)
	case "name":
		c.name = unquote(value)
	case "servers":
		decode(value, reflect.ValueOf(&c.servers).Elem())
	case "lines":
		c.lines = value == "true"
	case "body":
		c.body = value
	case "memory":
		c.memory = value
	}
	return data[end:]
}

func (c *call) readDiskField(name, data string) string {
	if key := [2]string{c.id, name}; data[0] == '[' {
		if lists[key] == nil {
			lists[key] = &list{}
		}
		c.lists[name], c.disk[name] = lists[key], lists[key].read(data)
	} else {
		c.disk[name] = data[:valueEnd(data)]
	}
	return data[len(c.disk[name]):]
}

func kindOf(message string) string {
	if rest := strings.TrimPrefix(message, `{"kind":`); len(rest) < len(message) {
		return unquote(rest[:valueEnd(rest)])
	}
	var header struct{ Kind string }
	decode(message, reflect.ValueOf(&header).Elem())
	return header.Kind
}

// list is a list on the disk. A log is long and mostly changes at its end, so the work on its first items is reused.
type list struct {
	json  string
	ends  []int         // Where each item ends in json.
	items reflect.Value // A slice of the first items. Handlers only get copies of it.
	spare reflect.Value // Room for such a copy, which saves the garbage collector a lot of work.
}

// read replaces the list with the one at the start of data, and returns its JSON.
func (l *list) read(data string) string {
	// Without the next character, the item 1 could be the start of 12.
	kept := sort.Search(len(l.ends), func(i int) bool {
		end := l.ends[i]
		return end >= len(data) || data[:end] != l.json[:end] || data[end] != ',' && data[end] != ']'
	})
	if l.items.IsValid() && l.items.Len() > kept {
		l.items.SetLen(kept)
	}
	l.ends = l.ends[:kept]
	rest := skipSeparators(data[l.start(kept):])
	for rest[0] != ']' {
		rest = rest[valueEnd(rest):]
		l.ends = append(l.ends, len(data)-len(rest))
		rest = skipSeparators(rest)
	}
	l.json = data[:len(data)-len(rest)+1]
	return l.json
}

// start returns where the JSON before an item ends, without the comma.
func (l *list) start(index int) int {
	if index == 0 {
		return len("[")
	}
	return l.ends[index-1]
}

// decode sets a slice to a copy of all items.
func (l *list) decode(slice reflect.Value) {
	if !l.items.IsValid() {
		l.items = reflect.New(slice.Type()).Elem()
	}
	for i := l.items.Len(); i < len(l.ends); i++ {
		l.items.Set(reflect.Append(l.items, reflect.Zero(slice.Type().Elem())))
		// Without the clone, the item's strings would keep the whole call in memory.
		decode(strings.Clone(skipSeparators(l.json[l.start(i):l.ends[i]])), l.items.Index(i))
	}
	count := len(l.ends)
	if !l.spare.IsValid() || l.spare.Len() <= count {
		l.spare = reflect.MakeSlice(slice.Type(), 2*count+1, 2*count+1)
	}
	reflect.Copy(l.spare, l.items)
	// There's room to append one item. Nothing of an earlier call can be reached.
	l.spare.Index(count).Set(reflect.Zero(slice.Type().Elem()))
	slice.Set(l.spare.Slice3(0, count, count+1))
}

// encode appends a slice's JSON, and copies that of the items that are still as decode has left them.
func (l *list) encode(out []byte, slice reflect.Value, label string) []byte {
	size := int(slice.Type().Elem().Size())
	// Flat items are equal if their bytes are. Comparing them with reflection would be as slow as encoding them.
	first := func(slice reflect.Value, count int) []byte {
		return unsafe.Slice((*byte)(slice.UnsafePointer()), count*size)
	}
	kept := sort.Search(len(l.ends), func(i int) bool {
		return i >= slice.Len() || !bytes.Equal(first(slice, i+1), first(l.items, i+1))
	})
	return appendItems(append(out, l.json[:l.start(kept)]...), slice, kept, label)
}

// isFlat says whether copies of a value share nothing that can change.
func isFlat(t reflect.Type) bool {
	result, isKnown := flat[t]
	if !isKnown {
		result = contents(t) == nil
		for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
			result = result && isFlat(t.Field(i).Type)
		}
		flat[t] = result
	}
	return result
}

// load gives the node the current call's state.
func (n *Node[M, D]) load() (memory reflect.Value, disk []stored) {
	*n = Node[M, D]{ID: current.id, Servers: current.servers, Memory: new(M), Disk: new(D)}
	for _, server := range n.Servers {
		if server != n.ID {
			n.Peers = append(n.Peers, server)
		}
	}
	memory = reflect.ValueOf(&n.Memory).Elem()
	if current.handler == "start" {
		makeMaps(memory.Elem())
	} else {
		decode(current.memory, memory)
	}
	d := reflect.ValueOf(n.Disk).Elem()
	for _, f := range fieldsOf(d.Type()) {
		value := d.FieldByIndex(f.index)
		s, ok := value.Addr().Interface().(stored)
		if !ok {
			fail("%s can't be saved. Make it a quorum.Stored[%s], and use Get and Set.", f.label, value.Type())
		}
		s.bind(f)
		disk = append(disk, s)
	}
	return memory, disk
}

// stored is a *Stored of any type.
type stored interface {
	bind(*field)
	checkSaved()
}

func (s *Stored[T]) bind(f *field) { s.field, f.owner = f, s }

func (s *Stored[T]) name() string {
	if s.field == nil || s.field.owner != stored(s) {
		fail("A quorum.Stored only works as a field of s.Disk. Don't copy it or assign to it: use Get and Set.")
	}
	return s.field.name
}

// encode returns JSON that stays valid until the next field is encoded.
func (s *Stored[T]) encode() []byte {
	if value := reflect.ValueOf(&s.value).Elem(); s.list != nil && !value.IsNil() {
		scratch = s.list.encode(scratch[:0], value, s.field.label)
	} else {
		scratch = appendValue(scratch[:0], value, s.field.label)
	}
	return scratch
}

func (s *Stored[T]) checkSaved() {
	s.name()
	if s.saved != "" && s.saved != string(s.encode()) {
		fail("%s was changed in place, but not written. Call %[1]s.Set after the change.", s.field.label)
	}
}

// emit records the effect {verb: target, key: value}.
func emit(verb, target, key string, value []byte) {
	if emitted++; emitted > maxEffects {
		fail("This handler has more than %d writes, messages, timers and log lines. Is it in an endless loop?", maxEffects)
	}
	out := append(effects, '{')
	out = appendString(appendKey(out, verb), target)
	if value != nil {
		out = append(appendKey(out, key), value...)
	}
	if current.lines && (verb == "write" || verb == "send" || verb == "reply") {
		out = appendString(appendKey(out, "at"), place(debug.Stack()))
	}
	effects = append(out, "},"...)
}

func fail(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }

func withoutAddresses(text string) string { return address.ReplaceAllString(text, "(address)") }

// place finds the two innermost lines of your handler in a stack trace.
func place(stack []byte) string {
	var lines []string
	for _, match := range frame.FindAllSubmatch(stack, -1) {
		if at := string(match[2]); string(match[1]) != "main.main()" && !strings.HasPrefix(at, "quorum.go:") {
			if lines = append(lines, at); len(lines) == 2 {
				break
			}
		}
	}
	return strings.Join(lines, ",")
}

// watch ends the program if a handler doesn't return. The progress is odd while a handler runs.
func watch(progress *uint32) {
	var last uint32
	for seconds := 0; seconds < stuckSeconds; seconds++ {
		time.Sleep(time.Second)
		if now := atomic.LoadUint32(progress); now != last || now%2 == 0 {
			last, seconds = now, -1
		}
	}
	stack := make([]byte, 1<<20)
	fmt.Printf("%s\n", marshal(map[string]any{"stuck": true, "at": place(stack[:runtime.Stack(stack, true)])}))
	os.Exit(1)
}

func logLine(values []any) string {
	if len(values) > 1 {
		if format, ok := values[0].(string); ok && verb.MatchString(format) {
			return fmt.Sprintf(format, values[1:]...)
		}
	}
	return fmt.Sprintln(values...)
}

// field describes a struct's field.
type field struct {
	name      string // Its name in JSON, such as "commitIndex".
	label     string // Its name in errors, such as "Memory.CommitIndex".
	index     []int
	omitEmpty bool
	owner     stored // For a field of the disk: the Stored that isn't a copy.
}

// fieldsOf lists a struct's fields, including those of embedded structs.
func fieldsOf(t reflect.Type) []*field {
	list, ok := fields[t]
	if ok {
		return list
	}
	if isStored(t) {
		fail("A quorum.Stored only works as a field of Disk. Use a plain value everywhere else.")
	}
	for i := 0; i < t.NumField(); i++ {
		f := t.Field(i)
		if f.Anonymous && f.Type.Kind() == reflect.Struct {
			for _, inner := range fieldsOf(f.Type) {
				promoted := *inner
				promoted.index = append([]int{i}, inner.index...)
				list = append(list, &promoted)
			}
			continue
		}
		label := t.Name() + "." + f.Name
		if fieldProblem(t, f) != "" {
			fail("%s", strings.Join(allProblems(append(roots, t), map[reflect.Type]bool{}), " "))
		}
		name, option, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" {
			rest := strings.TrimLeftFunc(f.Name, unicode.IsUpper)
			name = strings.ToLower(strings.TrimSuffix(f.Name, rest)) + rest
		}
		omitEmpty := option == "omitempty" && (f.Type.Kind() == reflect.String || f.Type.Kind() == reflect.Int)
		list = append(list, &field{name: name, label: label, index: f.Index, omitEmpty: omitEmpty})
	}
	for i, f := range list {
		for _, other := range list[:i] {
			if f.name == other.name {
				fail("%s and %s are both saved as %q. Rename one of them.", other.label, f.label, f.name)
			}
		}
	}
	fields[t] = list
	return list
}

func isStored(t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeOf((*stored)(nil)).Elem())
}

// contents is the type of the values in a collection, behind a pointer or in a Stored. For other types, it's nil.
func contents(t reflect.Type) reflect.Type {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		return t.Elem()
	case kind == reflect.Struct && isStored(t):
		value, _ := t.FieldByName("value")
		return value.Type
	}
	return nil
}

// fieldProblem says why a field can't be saved, or is empty. It doesn't look into other structs.
func fieldProblem(owner reflect.Type, f reflect.StructField) string {
	label := owner.Name() + "." + f.Name
	if !f.IsExported() && !(f.Anonymous && f.Type.Kind() == reflect.Struct) {
		return label + " isn't exported, so its value would be lost. Start its name with a capital letter."
	}
	if f.Tag.Get("json") == "-" {
		return label + ` has the tag json:"-", but fields can't be left out. Remove the tag, or use a local variable.`
	}
	for t, nested := f.Type, 0; t != nil && nested < maxDepth; t, nested = contents(t), nested+1 {
		switch kind := t.Kind(); {
		case kind == reflect.Struct && (t.PkgPath() == "time" || t.PkgPath() == "sync"):
			return fmt.Sprintf("%s can't hold a %s. Handlers run one at a time, so you need no locks. To measure time, use SetTimer.", label, t)
		case kind == reflect.Interface || kind == reflect.Func || kind == reflect.Chan:
			return fmt.Sprintf("%s has the type %s, which isn't plain data. Use a number, string, slice, map or struct type.", label, t)
		case kind == reflect.Map && !isKey(reflect.Zero(t.Key())):
			return fmt.Sprintf("%s has keys of type %s. Use strings or integers as keys.", label, t.Key())
		}
	}
	return ""
}

func isKey(key reflect.Value) bool {
	return key.Kind() == reflect.String || key.CanInt() || key.CanUint()
}

// allProblems lists the fields that can't be saved, in these types and in those inside of them, each with its line.
func allProblems(types []reflect.Type, seen map[reflect.Type]bool) (list []string) {
	for _, t := range types {
		if seen[t] {
			continue
		}
		seen[t] = true
		if inner := contents(t); inner != nil {
			list = append(list, allProblems([]reflect.Type{inner}, seen)...)
			continue
		}
		for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
			if problem := fieldProblem(t, t.Field(i)); problem != "" {
				list = append(list, lineOf(t.Name(), t.Field(i).Name)+problem)
			} else {
				list = append(list, allProblems([]reflect.Type{t.Field(i).Type}, seen)...)
			}
		}
	}
	return list
}

// lineOf finds a field's declaration, as the start of a message. Reflection knows no lines, so it reads the source.
func lineOf(owner, name string) string {
	declaration := regexp.MustCompile(`(?s)\b` + regexp.QuoteMeta(owner) + `\s+struct\s*\{(?:[^/]|//[^\n]*\n|/[^/])*?\b` + name + `\b`)
	files, _ := filepath.Glob(filepath.Join(folder, "*.go"))
	for _, file := range files {
		code, _ := os.ReadFile(file)
		if found := declaration.FindIndex(code); found != nil {
			return fmt.Sprintf("%s:%d: ", filepath.Base(file), 1+bytes.Count(code[:found[1]], []byte("\n")))
		}
	}
	return ""
}

// appendValue writes JSON. Unlike encoding/json, it rejects data that wouldn't come back, and needs no tags.
func appendValue(out []byte, v reflect.Value, label string) []byte {
	if depth++; depth > maxDepth {
		fail("%s is nested too deeply, or contains itself. Store an index or a name instead of a pointer.", label)
	}
	switch kind := v.Kind(); {
	case kind == reflect.String:
		out = appendString(out, v.String())
	case v.CanInt():
		out = strconv.AppendInt(out, v.Int(), 10)
	case v.CanUint():
		out = strconv.AppendUint(out, v.Uint(), 10)
	case v.CanFloat():
		out = append(out, marshal(v.Float())...)
	case kind == reflect.Bool:
		out = strconv.AppendBool(out, v.Bool())
	case kind == reflect.Struct:
		out = append(appendFields(append(out, '{'), v), '}')
	case (kind == reflect.Pointer || kind == reflect.Slice) && v.IsNil():
		out = append(out, "null"...)
	case kind == reflect.Pointer:
		out = appendValue(out, v.Elem(), label)
	case kind == reflect.Slice || kind == reflect.Array:
		out = appendItems(append(out, '['), v, 0, label)
	case kind == reflect.Map:
		out = appendMap(out, v, label)
	default:
		fail("%s has the type %s, which isn't plain data. Use a number, string, slice, map or struct type.", label, v.Type())
	}
	depth--
	return out
}

// appendItems writes the rest of a list, from the item with this index on.
func appendItems(out []byte, v reflect.Value, index int, label string) []byte {
	for ; index < v.Len(); index++ {
		if index > 0 {
			out = append(out, ',')
		}
		out = appendValue(out, v.Index(index), label)
	}
	return append(out, ']')
}

func appendFields(out []byte, v reflect.Value) []byte {
	for _, f := range fieldsOf(v.Type()) {
		if value := v.FieldByIndex(f.index); !f.omitEmpty || !value.IsZero() {
			out = appendValue(appendKey(out, f.name), value, f.label)
		}
	}
	return out
}

func appendMap(out []byte, v reflect.Value, label string) []byte {
	entries := map[string]reflect.Value{}
	for entry := v.MapRange(); entry.Next(); {
		switch key := entry.Key(); {
		case key.Kind() == reflect.String:
			entries[key.String()] = entry.Value()
		case key.CanInt() || key.CanUint():
			entries[string(appendValue(nil, key, label))] = entry.Value()
		default:
			fail("%s has keys of type %s. Use strings or integers as keys.", label, key.Type())
		}
	}
	out = append(out, '{')
	for _, key := range SortedKeys(entries) {
		out = appendValue(appendKey(out, key), entries[key], label)
	}
	return append(out, '}')
}

func appendKey(out []byte, key string) []byte {
	if out[len(out)-1] != '{' {
		out = append(out, ',')
	}
	return append(appendString(out, key), ':')
}

func appendString(out []byte, s string) []byte {
	for i := 0; i < len(s); i++ {
		if c := s[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return append(out, marshal(s)...)
		}
	}
	return append(append(append(out, '"'), s...), '"')
}

func marshal(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		fail("This isn't plain data (%v). Use finite numbers, strings, slices, maps and structs.", err)
	}
	return data
}

// decode reads one JSON value into the zero value v, and returns the rest of the data. It trusts that the JSON is valid
// and fits the type, because appendValue or the lab wrote it. That makes it several times faster than encoding/json.
func decode(data string, v reflect.Value) string {
	switch kind := v.Kind(); {
	case data[0] == 'n':
		return data[len("null"):]
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		return decode(data, v.Elem())
	case kind == reflect.Struct:
		list := fieldsOf(v.Type())
		return eachItem(data, func(key, data string) string {
			for _, f := range list {
				if f.name == key {
					return decode(data, v.FieldByIndex(f.index))
				}
			}
			return data[valueEnd(data):]
		})
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		return eachItem(data, func(text, data string) string {
			key, item := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			setScalar(key, text)
			rest := decode(data, item)
			v.SetMapIndex(key, item)
			return rest
		})
	case kind == reflect.Slice || kind == reflect.Array:
		if kind == reflect.Slice {
			v.Set(reflect.MakeSlice(v.Type(), 0, 4))
		}
		length := 0
		return eachItem(data, func(_, data string) string {
			if length++; length > v.Cap() {
				v.Set(reflect.Append(v, reflect.Zero(v.Type().Elem())))
			} else if kind == reflect.Slice {
				v.SetLen(length)
			}
			return decode(data, v.Index(length-1))
		})
	}
	end := valueEnd(data)
	if data[0] == '"' {
		v.SetString(unquote(data[:end]))
	} else {
		setScalar(v, data[:end])
	}
	return data[end:]
}

func setScalar(v reflect.Value, text string) {
	switch {
	case v.CanInt():
		v.SetInt(must(strconv.ParseInt(text, 10, 64)))
	case v.CanUint():
		v.SetUint(must(strconv.ParseUint(text, 10, 64)))
	case v.CanFloat():
		v.SetFloat(must(strconv.ParseFloat(text, 64)))
	case v.Kind() == reflect.Bool:
		v.SetBool(text == "true")
	default:
		v.SetString(text)
	}
}

// eachItem calls read at each value of an object or array. Both functions return the rest of the data.
func eachItem(data string, read func(key, data string) string) string {
	isObject := data[0] == '{'
	for data = skipSeparators(data[1:]); data[0] != '}' && data[0] != ']'; {
		key := ""
		if isObject {
			end := valueEnd(data)
			key, data = unquote(data[:end]), skipSeparators(data[end:])
		}
		data = skipSeparators(read(key, data))
	}
	return data[1:]
}

func skipSeparators(data string) string {
	for data[0] == ',' || data[0] == ':' || data[0] <= ' ' {
		data = data[1:]
	}
	return data
}

// valueEnd returns the length of the first JSON value.
func valueEnd(data string) int {
	for i, level := 0, 0; i < len(data); i++ {
		switch c := data[i]; {
		case c == '"':
			for i++; data[i] != '"'; i++ {
				if data[i] == '\\' {
					i++
				}
			}
		case level == 0 && (c == ':' || c == ',' || c == '}' || c == ']' || c <= ' '):
			return i
		case c == '{' || c == '[':
			level++
		case c == '}' || c == ']':
			level--
		}
	}
	return len(data)
}

func unquote(quoted string) string {
	if strings.IndexByte(quoted, '\\') < 0 {
		return quoted[1 : len(quoted)-1]
	}
	var text string
	err := json.Unmarshal([]byte(quoted), &text)
	return must(text, err)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// makeMaps replaces the nil maps in a zero value with empty ones.
func makeMaps(v reflect.Value) {
	switch v.Kind() {
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Array:
		for i := 0; i < v.Len(); i++ {
			makeMaps(v.Index(i))
		}
	case reflect.Struct:
		for _, f := range fieldsOf(v.Type()) {
			makeMaps(v.FieldByIndex(f.index))
		}
	}
}
