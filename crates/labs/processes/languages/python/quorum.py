"""Connects your server to Quorum Lab.

One process answers for all servers of all runs, so all state has to be in `self.memory` or on `self.disk`. They and
your messages are dataclasses. Their fields can be bool, int, float, str, enums, dataclasses, `Optional[T]`, `list[T]`,
`dict[str, T]` and `dict[int, T]`. Every value has to match its annotation.
"""

from __future__ import annotations

import inspect
import json
import math
import os
import re
import sys
import threading
import time
import traceback
import types
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from dataclasses import MISSING, Field, dataclass, fields, is_dataclass
from enum import Enum, EnumMeta
from functools import cache, partial
from json.encoder import encode_basestring_ascii as _quote
from operator import is_
from typing import TYPE_CHECKING, Any, Literal, NoReturn, Union, get_args, get_origin, get_type_hints

__all__ = ["Node", "Op", "run"]


@dataclass(frozen=True)
class Op:
    """A client's request. Its kind says which of the later fields it uses."""

    id: int
    kind: str
    key: str = ""
    value: str = ""
    type: str = ""
    index: int = 0
    order: str = ""
    item: str = ""
    amount: int = 0


class Node:
    """The base class of your server. Annotate `memory` and `disk` with dataclasses whose fields have defaults."""

    id: str
    """This server's name, such as "n1"."""
    servers: list[str]
    """All servers, including this one."""
    peers: list[str]
    """The other servers."""
    memory: Any
    """A crash resets its fields to their defaults."""
    disk: Any
    """Survives a crash. Each assignment to a field is a write, and a crash can come between any two."""
    _call: _Call

    def start(self) -> None:
        """Called when the server starts, and again after every crash."""

    def request(self, client: str, op: Op) -> None:
        """Called when a client's request arrives."""
        raise _RuleError("A request arrived. Add the method request(self, client, op) to your server.")

    def message(self, sender: str, m: Any) -> None:
        """Called when a server's message arrives."""
        raise _RuleError("A message arrived. Add the method message(self, sender, m) to your server.")

    def timer(self, name: str) -> None:
        """Called when a timer expires."""
        raise _RuleError("A timer expired. Add the method timer(self, name) to your server.")

    def send(self, to: str, m: object) -> None:
        """Sends a message to a server. The message's class has to be one of those passed to `run`."""
        cls: type = type(m)
        kind = cls.__name__
        if self._call.program.messages.get(kind) is not cls:
            if not is_dataclass(cls):
                raise _RuleError(f"You can't send a {kind}. Send an instance of a dataclass, such as Vote().")
            raise _RuleError(f"The message {kind} isn't registered. Add {kind} to the arguments of run().")
        rest = _codec(cls, kind).encode(m)[1:]
        self._call.emit("send", to, f',"body":{{"kind":{_quote(kind)}{"" if rest == "}" else ","}{rest}', True)

    def reply(
        self,
        client: str,
        *,
        id: int | None = None,
        ok: bool | None = None,
        value: str | None = None,
        term: int | None = None,
        type: str | None = None,
        index: int | None = None,
    ) -> None:
        """Answers a client. Outside of `request`, the reply needs the request's `id`."""
        given = {"id": id, "ok": ok, "value": value, "term": term, "type": type, "index": index}
        body = {key: _plain(item, "The reply") for key, item in given.items() if item is not None}
        self._call.emit("reply", client, ',"body":' + _dumps(body), True)

    def set_timer(self, name: str, ms: int, max_ms: int | None = None) -> None:
        """Starts or restarts a timer, which expires once. With `max_ms`, the lab picks a time in the range."""
        max_ms = ms if max_ms is None else max_ms
        if type(ms) is not int or type(max_ms) is not int:
            raise _RuleError("A timer takes whole milliseconds: set_timer(name, 75) or set_timer(name, 150, 300).")
        self._call.emit("set", name, f',"ms":[{ms},{max_ms}]')

    def cancel_timer(self, name: str) -> None:
        """Stops a timer. A crash stops all of them."""
        self._call.emit("cancel", name)

    def log(self, *values: object) -> None:
        """Shows a line in the run. Use it instead of `print`."""
        self._call.emit("log", _without_addresses(" ".join(map(str, values))))

    if not TYPE_CHECKING:  # Type checkers would allow every attribute if they saw this method.

        def __setattr__(self, name, value):
            if name != "memory":
                raise _RuleError(f"self.{name} would be lost. Assign to a field of self.memory or self.disk instead.")
            vars(self)[name] = value


def run(server: type[Node], *messages: type) -> None:
    """Answers the lab's calls until the input ends. Pass it your server's class and all message classes."""
    watchdog = _Watchdog(daemon=True)
    watchdog.start()
    _write(_dumps({"quorum": 1, "language": "python"}))
    program = None
    for number, line in enumerate(open(sys.stdin.fileno(), "rb", 1 << 16, closefd=False)):
        watchdog.call = number
        try:
            program = program or _Program(server, messages)
            answer = _Call(program, line.decode()).answer()
        except Exception as error:
            text = str(error) if isinstance(error, _RuleError) else f"{type(error).__name__}: {error}"
            if isinstance(error, _TypeRuleError):
                text = _with_other_type_errors(text, server, messages)
            frames = reversed(list(traceback.walk_tb(error.__traceback__)))
            answer = _dumps({"error": _without_addresses(text), "at": _place(frames)})
        watchdog.call = None
        _write(answer)


# The rest of this file implements the protocol. You don't need it to write a server.

_MAX_EFFECTS = 10_000  # Far above the lab's limit. It keeps an endless loop from filling the machine's memory.
_STUCK_SECONDS = 4
_NOT_YOUR_CODE = (__file__, os.path.dirname(traceback.__file__) + os.sep, "<")
_MAX_DISKS = 256  # How many decoded disks are kept.
_dumps = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
_SCALARS: dict[Any, Callable[[Any], str]] = {bool: ("false", "true").__getitem__, int: repr, str: _quote}
_read = json.JSONDecoder().raw_decode


class _RuleError(Exception):
    """The server broke one of the lab's rules."""


class _TypeRuleError(_RuleError):
    """A field has a type or a value that can't be saved."""


def _write(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def _without_addresses(text: str) -> str:
    return re.sub(r" at 0x[0-9a-fA-F]+>", ">", text)


def _place(frames: Iterable[tuple[types.FrameType, int]]) -> str:
    """Finds the first two frames that are in your code."""
    own = [(frame.f_code, line) for frame, line in frames if not frame.f_code.co_filename.startswith(_NOT_YOUR_CODE)]
    own = [(code, line) for code, line in own if code.co_name != "<module>"]
    return ",".join(f"{os.path.basename(code.co_filename)}:{line or code.co_firstlineno}" for code, line in own[:2])


class _Watchdog(threading.Thread):
    """Ends the program if a handler doesn't return."""

    call: int | None = None

    def run(self) -> None:
        seconds = 0
        while seconds < _STUCK_SECONDS:
            before = self.call
            time.sleep(1)
            seconds = seconds + 1 if before is not None and before == self.call else 0
        frame = sys._current_frames()[threading.main_thread().ident or 0]
        _write(_dumps({"stuck": True, "at": _place(traceback.walk_stack(frame))}))
        os._exit(1)


class _Program:
    """The classes of a server, its state and its messages."""

    def __init__(self, server: type[Node], messages: Iterable[type]) -> None:
        hints = get_type_hints(server)
        for name in "memory", "disk":
            if hints[name] is Any:
                raise _RuleError(f"Define a dataclass {name.title()}, and add `{name}: {name.title()}` to your server.")
            for field in _fields(hints[name]):
                if field.default is MISSING and field.default_factory is MISSING:
                    raise _RuleError(f"self.{name}.{field.name} has no value at the start. Give the field a default.")
        for name, method in vars(server).items():
            if inspect.iscoroutinefunction(method):
                raise _RuleError(f"{name} is async, so it would never run. Remove `async`, and use a timer to wait.")
        for message in messages:
            if any(field.name == "kind" for field in _fields(message)):
                raise _RuleError(f"A message's kind is the name of its class. Rename {message.__name__}.kind.")
        self.server = server
        self.messages = {message.__name__: message for message in messages}
        self.memory = hints["memory"]
        disk = hints["disk"]
        self.disk_fields = {field.name: _DiskField(disk, field.name) for field in fields(disk)}
        self.disk = type(disk.__name__, (_Disk, disk), dict(self.disk_fields))
        self.disks: dict[str, dict[str, _Stored]] = {}  # Recent disks, by the end of their calls.
        self.last_disks: dict[str, dict[str, _Stored]] = {}  # By server.

    def parse(self, line: str) -> tuple[dict[str, Any], dict[str, _Stored]]:
        """Returns a call and its disk. Calls with the same disk share it."""
        head, _, tail = line.partition(',"disk":')
        try:
            call = _read(head + "}")[0]
            disk = self.disks.get(tail) or self.parse_disk(tail, call["id"])
        except (ValueError, LookupError):  # The disk isn't last, or the memory has a key "disk" too.
            call = json.loads(line)
            disk = self.parse_disk(_dumps(call["disk"]) + "}", call["id"])
        self.last_disks[call["id"]] = disk
        return call, disk

    def parse_disk(self, tail: str, server: str) -> dict[str, _Stored]:
        disk, last, at = {}, self.last_disks.get(server, {}), 0
        while not tail.startswith(("}", "{}"), at):
            name, at = _read(tail, at + 1)
            disk[name], at = self.disk_fields[name].parse(tail, at + 1, last.get(name))
        if tail[at:].strip("{}\r\n"):
            raise ValueError("The disk isn't last.")
        if len(self.disks) == _MAX_DISKS:
            self.disks.clear()
        self.disks[tail] = disk
        return disk


class _Call:
    """One call of a handler, and its effects."""

    def __init__(self, program: _Program, line: str) -> None:
        self.program = program
        self.input, self.stored = program.parse(line)
        self.effects: list[str] = []
        self.saved: dict[str, object] = {}  # The disk's fields that the handler has used, as they're on the disk.

    def answer(self) -> str:
        program, call = self.program, self.input
        handler, memory = call["handler"], _codec(program.memory, "self.memory")
        node = program.server()
        vars(node).update(
            _call=self,
            id=call["id"],
            servers=call["servers"],
            peers=[server for server in call["servers"] if server != call["id"]],
            memory=memory.decode(call["memory"]) if call["memory"] else program.memory(),
            disk=program.disk(self),
        )
        if handler == "start":
            node.start()
        elif handler == "request":
            # Unlike Op(**body), decoding leaves out the unused fields, which keeps logs small.
            body = {key: value for key, value in call["body"].items() if key in Op.__dataclass_fields__}
            node.request(call["from"], _codec(Op, "op").decode(body))
        elif handler == "message":
            body = call["body"]
            kind = body.pop("kind")
            node.message(call["from"], _codec(program.messages[kind], kind).decode(body))
        else:
            node.timer(call["name"])
        for name, saved in self.saved.items():
            value, codec = getattr(node.disk, name), program.disk_fields[name].codec
            if value != saved and codec.encode(value) != codec.encode(saved):
                raise _RuleError(
                    f"self.disk.{name} was changed in place, but not written. "
                    f"After the change, assign it: self.disk.{name} = ..."
                )
        return f'{{"memory":{memory.encode(node.memory)},"effects":[{",".join(self.effects)}]}}'

    def emit(self, verb: str, target: object, details: str = "", has_line: bool = False) -> None:
        """Records an effect. `details` has its other fields in JSON, each after a comma."""
        if not isinstance(target, str):
            raise _RuleError(f"The names of servers, clients and timers are strings, but you passed {target!r}.")
        if len(self.effects) == _MAX_EFFECTS:
            raise _RuleError(
                f"This handler has more than {_MAX_EFFECTS} writes, messages, timers and log lines. "
                "Is it in an endless loop?"
            )
        if has_line and self.input["lines"]:
            details += ',"at":' + _quote(_place(traceback.walk_stack(sys._getframe())))
        self.effects.append(f'{{"{verb}":{_quote(target)}{details}}}')


@dataclass
class _Stored:
    """A field's value on the disk. Handlers only get copies of it."""

    value: Any
    text: str = ""  # For a list: its JSON.
    ends: Sequence[int] = ()  # Where each item ends in that text.


class _Disk:
    """Turns each assignment to the disk's dataclass into a write."""

    _call: _Call

    def __init__(self, call: _Call) -> None:
        vars(self)["_call"] = call

    def __setattr__(self, name: str, value: object) -> None:
        field = self._call.program.disk_fields.get(name) or _undeclared(type(self), name)
        self._call.emit("write", name, ',"value":' + field.encode(value, self._call.stored.get(name)), True)
        self._call.saved[name] = field.codec.copy(value)
        vars(self)[name] = value

    def __delattr__(self, name: str) -> None:
        raise _RuleError(f"You can't delete self.disk.{name}. Assign its default instead.")


class _DiskField:
    """Copies a field when a handler first reads it. After that, Python finds the value in the instance.

    A log is long and mostly changes at its end, so the work on the first items of a list is reused.
    """

    def __init__(self, disk: type, name: str) -> None:
        self.name = name
        self.codec = _codec(get_type_hints(disk)[name], f"{disk.__name__}.{name}")
        self.default = _Stored(self.codec.decode(json.loads(self.codec.encode(getattr(disk(), name)))))

    def __get__(self, disk: _Disk, owner: type) -> object:
        call, name = disk._call, self.name
        saved = call.saved[name] = call.stored.get(name, self.default).value
        value = disk.__dict__[name] = self.codec.copy(saved)
        return value

    def parse(self, text: str, start: int, last: _Stored | None) -> tuple[_Stored, int]:
        """Reads a value at `start`, and also returns where it ends. `last` is the server's previous value."""
        if self.codec.item is None:
            data, end = _read(text, start)
            return _Stored(self.codec.decode(data)), end
        last = last or _Stored([])
        kept, step = len(last.ends), 1
        # Without the next character, the item 1 could be the start of 12.
        while kept and not (
            text.startswith(last.text[: last.ends[kept - 1]], start) and text[start + last.ends[kept - 1]] in ",]"
        ):
            kept, step = max(kept - step, 0), 2 * step
        items, ends = last.value[:kept], [*last.ends[:kept]]
        end = start + (ends[-1] if ends else 1)
        while text[end] != "]":
            data, end = _read(text, end + 1 if ends else end)
            items.append(self.codec.item.decode(data))
            ends.append(end - start)
        return _Stored(items, text[start : end + 1], ends), end + 1

    def encode(self, value: Any, stored: _Stored | None) -> str:
        """Returns a value's JSON."""
        # Only items that can't change are shared with a handler, so the same object has the same JSON.
        if stored and stored.ends and type(value) is list:
            kept = [*map(is_, value, stored.value), False].index(False)
            if kept:
                rest = self.codec.encode(value[kept:])[1:]
                return stored.text[: stored.ends[kept - 1]] + ("," if kept < len(value) else "") + rest
        return self.codec.encode(value)


def _same(value: Any) -> Any:
    return value


def _or_none(convert: Callable[[Any], Any]) -> Callable[[Any], Any]:
    return _same if convert is _same else lambda value: None if value is None else convert(value)


@dataclass
class _Codec:
    """Encodes, decodes and copies the values of one type. Only `decode` can share mutable data with its argument."""

    encode: Callable[[Any], str]  # Checks a value, and returns its JSON.
    decode: Callable[[Any], Any] = _same
    copy: Callable[[Any], Any] = _same
    item: _Codec | None = None  # For a list.


@cache
def _codec(hint: Any, label: str, outer: tuple[type, ...] = ()) -> _Codec:
    """Builds the codec for an annotation. `label` names its field in errors, and `outer` has the enclosing classes."""
    hint = _without_aliases(hint)
    cls, args = get_origin(hint) or hint, tuple(map(_without_aliases, get_args(hint)))

    def check(value: Any) -> Any:
        if type(value) is not cls:
            if _replacement(type(value)):
                raise _unsupported(label, type(value))
            raise _TypeRuleError(
                f"{label} holds {'None' if value is None else 'a value of type ' + type(value).__name__} "
                f"where its annotation says {cls.__name__}. Change the value or the annotation."
            )
        return value

    if isinstance(hint, str):  # Before 3.11, Python doesn't resolve list["Entry"].
        raise _TypeRuleError(f"{label} has {hint} in quotes. Define {hint} first, and remove the quotes.")
    if cls in (bool, int, str):
        write = _SCALARS[cls]
        return _Codec(lambda v: write(v if type(v) is cls else check(v)))
    if cls is list:
        item = _codec(args[0] if args else Any, label, outer)
        return _Codec(
            lambda v: f"[{','.join(map(item.encode, v if type(v) is list else check(v)))}]",
            _same if item.decode is _same else lambda data: list(map(item.decode, data)),
            list if item.copy is _same else lambda v: list(map(item.copy, v)),
            item,
        )
    if cls is dict and args:
        if args[0] not in (str, int):
            raise _TypeRuleError(f"{label} can only have str or int keys. Change its annotation.")
        key, item = _codec(args[0], label), _codec(args[1], label, outer)
        key_type, scalar = args[0], args[1] if args[1] in (bool, int, str) else None
        write = _SCALARS.get(scalar, item.encode)

        def encode(value: Any) -> str:
            parts = []
            for k, x in (value if type(value) is dict else check(value)).items():
                name = _quote(k if type(k) is key_type is str else key.encode(k))
                parts.append(f"{name}:{write(x) if type(x) is scalar else item.encode(x)}")
            return f"{{{','.join(parts)}}}"

        is_json = key_type is str and item.decode is _same
        return _Codec(
            encode,
            _same if is_json else lambda data: {key_type(k): item.decode(x) for k, x in data.items()},
            dict if item.copy is _same else lambda v: {k: item.copy(x) for k, x in v.items()},
        )
    is_union = cls in (Union, getattr(types, "UnionType", Union))
    if is_union and len(args) == 2 and type(None) in args:
        item = _codec(args[1 - args.index(type(None))], label, outer)
        return _Codec(lambda v: "null" if v is None else item.encode(v), _or_none(item.decode), _or_none(item.copy))
    if is_union and any(is_dataclass(arg) or isinstance(arg, EnumMeta) for arg in args):
        raise _TypeRuleError(
            f"{label} is a union, but only X | None works with classes. Use one dataclass, with a field for its state."
        )
    if is_union or cls in (Any, object, Literal, float, dict):
        plain = partial(_plain, label=label)
        return _Codec(lambda v: _dumps(plain(v)), _same, plain)
    if isinstance(cls, type) and issubclass(cls, Enum):
        return _Codec(lambda v: _dumps(_plain(check(v).value, label)), cls)
    if isinstance(cls, type) and is_dataclass(cls):
        return _dataclass_codec(cls, check, outer)
    raise _unsupported(label, cls)


def _without_aliases(hint: Any) -> Any:
    """Looks through NewType and the `type` statement."""
    inner = getattr(hint, "__supertype__", None) or getattr(hint, "__value__", None)
    return hint if inner is None else _without_aliases(inner)


def _replacement(cls: object) -> str | None:
    """What to use instead of a common collection that can't be saved."""
    if isinstance(cls, type) and issubclass(cls, dict) and cls is not dict:
        return "a plain dict and .get(key, default)"
    return "a list" if cls in (set, frozenset, tuple, deque) else None


def _unsupported(label: str, cls: object) -> _TypeRuleError:
    advice = _replacement(cls) or "a list, a dict or a dataclass"
    return _TypeRuleError(f"{label} can't hold a {getattr(cls, '__name__', cls)}. Use {advice}.")


def _with_other_type_errors(text: str, server: type[Node], messages: Iterable[type]) -> str:
    """Lists every field that can't be saved, each with its line. `text` is the error that has come up."""
    hints = get_type_hints(server)
    waiting: list[Any] = [hints["memory"], hints["disk"], *messages]
    seen: list[type] = []
    places: dict[str, str] = {}
    while waiting:
        cls = _without_aliases(waiting.pop(0))
        waiting.extend(get_args(cls))
        if isinstance(cls, type) and is_dataclass(cls) and cls not in seen:
            seen.append(cls)
            waiting.extend(get_type_hints(cls).values())
            places.update({error: _line_of(cls, name) for name, error in _type_errors(cls)})
    places.setdefault(text, "")
    return " ".join(place + error for error, place in places.items())


def _type_errors(cls: Any) -> Iterable[tuple[str, str]]:
    """A dataclass's own errors, each with the name of its field, or else of the class."""
    try:
        _fields(cls)
    except _RuleError as error:
        yield cls.__name__, str(error)
    for field in fields(cls):
        label = f"{cls.__name__}.{field.name}"
        try:
            codec = _codec(get_type_hints(cls)[field.name], label)
            default = field.default if field.default_factory is MISSING else field.default_factory()
            if default is not MISSING:
                codec.encode(default)
        except _RuleError as error:
            if str(error).startswith(label + " "):
                yield field.name, str(error)


def _line_of(cls: type, name: str) -> str:
    """Where a class or its field is declared, as the start of a message."""
    try:
        lines, first = inspect.getsourcelines(cls)
    except (OSError, TypeError):
        return ""
    own = (at for at, line in enumerate(lines) if re.match(rf"\s*(class\s+)?{name}\b", line))
    return f"{os.path.basename(inspect.getfile(cls))}:{first + next(own, 0)}: "


def _fields(cls: type) -> tuple[Field[Any], ...]:
    if "__dataclass_fields__" not in vars(cls):
        raise _TypeRuleError(f"{cls.__name__} has to be a dataclass. Write @dataclass above it.")
    if "__slots__" in vars(cls):
        raise _TypeRuleError(f"{cls.__name__} can't have slots. Remove `slots=True` or `__slots__`.")
    hints = get_type_hints(cls)
    for name, value in vars(cls).items():
        if not (name in hints or name.startswith("_") or callable(value) or hasattr(value, "__get__")):
            _undeclared(cls, name)
    return fields(cls)


def _dataclass_codec(cls: Any, check: Callable[[Any], Any], outer: tuple[type, ...]) -> _Codec:
    if cls in outer:
        raise _TypeRuleError(f"{cls.__name__} contains itself. Keep its values in a list, and refer to them by index.")
    hints = get_type_hints(cls)
    codecs = {f.name: _codec(hints[f.name], f"{cls.__name__}.{f.name}", (*outer, cls)) for f in _fields(cls)}
    scalars = {name: hints[name] for name in codecs if hints[name] in (bool, int, str)}
    nested = [(name, codec) for name, codec in codecs.items() if name not in scalars]
    decoders = [(name, codec.decode) for name, codec in nested if codec.decode is not _same]
    keys = {name: _quote(name) + ":" for name in codecs}
    writers = {name: _SCALARS[scalar] for name, scalar in scalars.items()}

    def encode(value: object) -> str:
        parts = []
        for name, item in (value if type(value) is cls else check(value)).__dict__.items():
            if type(item) is scalars.get(name):
                parts.append(keys[name] + writers[name](item))
            else:
                text = (codecs.get(name) or _undeclared(cls, name)).encode(item)
                parts.append(keys[name] + text)
        return f"{{{','.join(parts)}}}"

    def decode(data: dict[str, object]) -> object:
        value = object.__new__(cls)
        for name, decode_field in decoders:
            data[name] = decode_field(data[name])
        value.__dict__.update(data)
        return value

    def copy(original: object) -> object:
        value = object.__new__(cls)
        value.__dict__.update(original.__dict__)
        for name, codec in nested:
            value.__dict__[name] = codec.copy(getattr(original, name))
        return value

    is_immutable = cls.__dataclass_params__.frozen and all(codec.copy is _same for _, codec in nested)
    return _Codec(encode, decode, _same if is_immutable else copy)


def _undeclared(cls: type, name: str) -> NoReturn:
    raise _TypeRuleError(f"{cls.__name__} has no field {name}. Declare it in the dataclass, with a type annotation.")


def _plain(value: Any, label: str) -> Any:
    """Copies a value that has no exact annotation, so that it has to be JSON data already."""
    cls = type(value)
    if value is None or cls in (bool, int, str) or (cls is float and math.isfinite(value)):
        return value
    if cls is list:
        return [_plain(item, label) for item in value]
    if cls is dict and all(type(key) is str for key in value):
        return {key: _plain(item, label) for key, item in value.items()}
    if cls is dict or is_dataclass(cls):
        raise _TypeRuleError(
            f"{label} needs an exact annotation for this value, such as dict[int, str] or list[Entry]."
        )
    if _replacement(cls):
        raise _unsupported(label, cls)
    what = value if cls is float else f"a {cls.__name__}"
    raise _TypeRuleError(f"{label} can't hold {what}. Use a finite number, a string, a list or a dict.")
