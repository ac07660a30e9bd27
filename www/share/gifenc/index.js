export { GIFEncoder, quantize } from "gifenc";
