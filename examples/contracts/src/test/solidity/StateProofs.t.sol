// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateProofs} from "../../main/solidity/StateProofs.sol";
import {VM} from "./Vm.sol";

/// Compares the verifier with the one in Java.
contract StateProofsTest {
    uint256 private constant MAX_LEAF = 1_048_842;

    function test_agreesWithTheGoldenVectors() public {
        VM.assertTrue(_checkAll("../../hotshot-impl/engine/light/src/test/resources/golden/state-proofs.txt") > 20, "too few");
    }

    /// `ForgeTest` writes these before it runs forge.
    function test_agreesWithJavaOnRandomAndDamagedProofs() public {
        VM.assertTrue(_checkAll("target/vectors/state-proofs.txt") > 1000, "too few");
    }

    function test_theLastNodeMayHaveExactlyItsLimit() public {
        VM.pauseGasMetering();
        VM.assertEq(this.lengthInLeafOf(MAX_LEAF), MAX_LEAF - 10, "value");
        VM.expectRevert(abi.encodeWithSelector(StateProofs.MalformedProof.selector));
        this.lengthInLeafOf(MAX_LEAF + 1);
    }

    function test_aMissingNodeIsNotCalledMalformed() public {
        bytes memory branch = abi.encodePacked(uint8(1), uint32(0), uint32(2), keccak256("child"), uint64(1));
        bytes memory list = abi.encodePacked(uint32(1), uint32(branch.length), branch);
        bytes32 commitment = sha256(abi.encodePacked("hotshot4j/state", uint8(0), sha256(branch), uint64(1)));
        VM.expectRevert(abi.encodeWithSelector(StateProofs.WrongNodes.selector));
        this.verify(commitment, 0, "", abi.encodePacked(uint64(1), list, list));
    }

    /// Proves the empty key in a state that is one leaf of this many bytes.
    function lengthInLeafOf(uint256 length) external view returns (uint256) {
        bytes memory leaf = abi.encodePacked(uint8(0), uint32(1), uint8(0), uint32(length - 10), new bytes(length - 10));
        bytes memory list = abi.encodePacked(uint32(1), uint32(length), leaf);
        bytes32 commitment = sha256(abi.encodePacked("hotshot4j/state", uint8(0), sha256(leaf), uint64(0)));
        return this.verify(commitment, 0, "", abi.encodePacked(uint64(0), list, list)).value.length;
    }

    function _checkAll(string memory file) private returns (uint256 lines) {
        VM.pauseGasMetering();
        while (this.checkNext(file)) lines++;
    }

    /// A line has a name, a commitment, a version, a key, a result, a proof and, for a library's key, its space.
    function checkNext(string calldata file) external view returns (bool) {
        string memory line = VM.readLine(file);
        if (bytes(line).length == 0) return false;
        if (bytes(line)[0] == "#") return true;
        string[] memory fields = VM.split(line, " ");
        uint8 space = fields.length > 6 ? uint8(int8(VM.parseInt(fields[6]))) : 0;
        bytes32 result = keccak256(bytes(fields[4]));
        try this.verify(VM.parseBytes32(fields[1]), space, VM.parseBytes(fields[3]), VM.parseBytes(fields[5])) returns (
            StateProofs.Entry memory entry
        ) {
            VM.assertTrue(result != keccak256("invalid"), line);
            VM.assertTrue(entry.machineVersion == VM.parseInt(fields[2]), line);
            VM.assertTrue(entry.present == (result != keccak256("absent")), line);
            VM.assertEq(keccak256(entry.value), keccak256(entry.present ? VM.parseBytes(fields[4]) : bytes("")), line);
        } catch (bytes memory reason) {
            bytes4 selector = bytes4(reason);
            bool isNamed = selector == StateProofs.MalformedProof.selector || selector == StateProofs.OtherState.selector
                || selector == StateProofs.WrongNodes.selector || selector == StateProofs.Migrating.selector;
            VM.assertTrue(result == keccak256("invalid") && isNamed, line);
        }
        return true;
    }

    function verify(bytes32 commitment, uint8 space, bytes calldata key, bytes calldata proof)
        external
        pure
        returns (StateProofs.Entry memory)
    {
        if (space == 0) return StateProofs.verify(commitment, key, proof);
        return StateProofs.verifyInSpace(commitment, space, key, proof);
    }
}
