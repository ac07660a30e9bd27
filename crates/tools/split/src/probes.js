// Loads a program that has probes, and tells anyone who asks which of them were hit.
async function loadProgram(name, imports, load) {
  const loaded = await load(imports), probes = new Uint8Array(loaded.instance.exports.coverage.buffer);
  new BroadcastChannel(name).onmessage = ({ target }) => target.postMessage([...probes.keys()].filter(probe => probes[probe]));
  return loaded;
}
