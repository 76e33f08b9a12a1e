// The module has all that index.d.ts declares. Only the declarations know a machine's types.
import * as client from "./hotshot.js";
import type * as declared from "./index.js";

client satisfies Omit<typeof declared, "connect">;
client.connect satisfies typeof declared.connect<declared.AnyMachine>;
