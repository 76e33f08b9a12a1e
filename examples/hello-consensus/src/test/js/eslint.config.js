import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["**/target/", "**/.state/", "**/page/hotshot.js"] },
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" },
  },
];
