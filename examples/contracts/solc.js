#!/usr/bin/env node
// The compiler from npm behind the command line that forge expects of a native one: its version, or JSON in and out.
'use strict';
const crypto = require('crypto');
const fs = require('fs');
const path = require('path');
const solc = require(path.join(__dirname, 'target/tools/node_modules/solc'));

// The output depends only on the compiler and its input, which holds all sources and settings.
// So it is kept in the directory HOTSHOT4J_CACHE, if that is set.
function compile(input) {
  const cache = process.env.HOTSHOT4J_CACHE;
  if (!cache) {
    return solc.compile(input);
  }
  const checkoutNeutral = input.replaceAll(__dirname, '');
  const file = path.join(cache, 'solc-' + crypto.createHash('sha256').update(solc.version() + checkoutNeutral).digest('hex'));
  if (fs.existsSync(file)) {
    return fs.readFileSync(file);
  }
  const output = solc.compile(input);
  try {
    fs.mkdirSync(cache, { recursive: true });
    fs.writeFileSync(`${file}.${process.pid}`, output, { flush: true });
    fs.renameSync(`${file}.${process.pid}`, file);
  } catch (error) {
    console.error(`cannot write to HOTSHOT4J_CACHE: ${error.message}`);
  }
  return output;
}

if (process.argv.includes('--version')) {
  console.log('solc, the solidity compiler commandline interface');
  console.log('Version: ' + solc.version().replace(/\.Emscripten.*/, '.Linux.g++'));
} else {
  process.stdout.write(compile(fs.readFileSync(0, 'utf8')));
}
