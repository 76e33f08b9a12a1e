// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {LightClient} from "../../main/solidity/LightClient.sol";
import {SettledBlock} from "../../main/solidity/SettledBlock.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";

/// The arguments of `Bridge.withdraw`.
struct Withdrawal {
    SettledBlock settled;
    bytes proof;
    bytes entry;
}

/// Plays an EVM chain on HotShot, and posts a state for each of its blocks to a light client.
contract Chain is Network {
    LightClient public immutable client;
    uint64 public height;

    constructor() {
        client = new LightClient(GENESIS, 1, keccak256(encode(found(1, 1))));
    }

    /// A block without a payload, whose header has this application's part.
    function withPart(bytes memory part) public returns (SettledBlock memory) {
        return withTail(sha256(""), abi.encodePacked(uint32(part.length), part));
    }

    function delivering(address inbox, uint64 next) external returns (SettledBlock memory) {
        return withPart(position(inbox, next));
    }

    /// A block whose only entry is this transaction.
    function carrying(uint64 namespace, bytes memory transaction) external returns (Withdrawal memory made) {
        made.entry = abi.encodePacked(namespace, transaction);
        bytes memory row = abi.encodePacked(namespace, uint32(1), sha256(abi.encodePacked(uint8(0), made.entry)));
        made.proof = abi.encodePacked(uint64(0), uint32(1), row, uint64(0));
        made.settled = withTail(sha256(abi.encodePacked(uint8(0), row)), new bytes(4));
    }

    /// @param tail the header from the length of the application's part on
    function withTail(bytes32 payload, bytes memory tail) public returns (SettledBlock memory settled) {
        Members memory members = found(1, 1);
        settled.slot = height++;
        settled.header = abi.encodePacked(payload, uint64(0), bytes32(0), height, bytes32(uint256(height)), tail);
        bytes32 header = sha256(abi.encodePacked("hotshot4j/header", uint8(0), settled.header));
        settled.leaf = abi.encodePacked(height, uint64(1), height, bytes32(0), header);
        settled.state = stateAt(height, encode(members));
        settled.state.leaf = sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), settled.leaf));
        client.update(settled.state, encode(members), certify(settled.state, members));
    }

    function position(address inbox, uint64 next) public pure returns (bytes memory) {
        return abi.encodePacked(uint8(3), inbox, uint64(7), keccak256("L1 block"), uint64(9), next);
    }
}

/// Signs transactions of chain 1, with nonces below 128.
library Wallet {
    function transfer(uint256 key, uint8 nonce, address to, uint256 value) internal pure returns (bytes memory) {
        bytes memory fields = bytes.concat(hex"01", number(nonce), hex"0101825208", target(to, value), hex"c0");
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(key, keccak256(bytes.concat(hex"02", list(fields))));
        return bytes.concat(hex"02", list(bytes.concat(fields, signature(v - 27, r, s))));
    }

    /// The fields of a transaction of type 0, without a signature.
    function legacy(address to, uint256 value) internal pure returns (bytes memory) {
        return bytes.concat(hex"8001825208", target(to, value));
    }

    function signature(uint256 v, bytes32 r, bytes32 s) internal pure returns (bytes memory) {
        return bytes.concat(number(v), number(uint256(r)), number(uint256(s)));
    }

    function list(bytes memory content) internal pure returns (bytes memory) {
        return content.length < 56
            ? abi.encodePacked(uint8(0xc0 + content.length), content)
            : abi.encodePacked(uint8(0xf8), uint8(content.length), content);
    }

    function target(address to, uint256 value) private pure returns (bytes memory) {
        return abi.encodePacked(uint8(0x94), to, number(value), uint8(0x80));
    }

    function number(uint256 value) private pure returns (bytes memory digits) {
        if (value != 0 && value < 0x80) return abi.encodePacked(uint8(value));
        for (; value != 0; value /= 256) {
            digits = abi.encodePacked(uint8(value), digits);
        }
        return abi.encodePacked(uint8(0x80 + digits.length), digits);
    }
}
