/** Parses server-sent events from the pieces of text that a stream delivers. */

/** One server-sent event. A keep-alive message has an id, but no data. */
export type Frame = { type: string; data: string; id?: string };

/**
 * Creates a parser. It takes the pieces of text in order, and returns the events that each
 * completes.
 */
export const frameReader = (): ((piece: string) => Frame[]) => {
  let rest = "";
  return (piece) => {
    // A line can end with CR, LF or both. If a piece ends with CR, its LF may be in the next one.
    const text = rest + piece;
    const held = text.endsWith("\r") ? "\r" : "";
    const lines = text.slice(0, text.length - held.length).replace(/\r\n?/g, "\n");
    const frames = lines.split("\n\n");
    rest = (frames.pop() ?? "") + held;
    return frames.map(frame).filter((one) => one.data !== "" || one.id !== undefined);
  };
};

const frame = (text: string): Frame => {
  const found: Frame = { type: "message", data: "" };
  const data: string[] = [];
  for (const line of text.split("\n")) {
    const colon = line.indexOf(":");
    const name = colon < 0 ? line : line.slice(0, colon);
    const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
    if (name === "event") found.type = value;
    else if (name === "data") data.push(value);
    else if (name === "id") found.id = value;
  }
  found.data = data.join("\n");
  return found;
};
