// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {ExecutionBlocks} from "../../main/solidity/ExecutionBlocks.sol";
import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";

/// The light client has two states: one at the sample block (slot 0), and one above it (slot 1).
contract ExecutionBlocksTest is Network {
    ExecutionBlocks private blocks;
    FinalizedState private own;
    FinalizedState private above;
    bytes32 private hash;
    bytes private leaf;
    bytes private path;
    bytes private header;

    function setUp() public {
        string memory json = VM.readFile("src/test/vectors/proofs.json");
        hash = VM.parseJsonBytes32(json, ".blocks[1].stateCommitment");
        leaf = VM.parseJsonBytes(json, ".blocks[1].leaf");
        path = VM.parseJsonBytes(json, ".blocks[1].proof");
        header = VM.parseJsonBytes(json, ".blocks[1].header");
        Members memory members = found(4, 1);
        bytes memory committee = encode(members);
        own = stateAt(uint64(VM.parseJsonUint(json, ".blocks[1].height")), committee);
        own.leaf = sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf));
        above = stateAt(uint64(VM.parseJsonUint(json, ".blocks[1].until")), committee);
        above.blocks = VM.parseJsonBytes32(json, ".blocks[1].blocks");
        LightClient client = new LightClient(GENESIS, 1, keccak256(committee));
        client.update(own, committee, certify(own, members));
        client.update(above, committee, certify(above, members));
        blocks = new ExecutionBlocks(client);
    }

    function test_provesABlockBelowAState() public view {
        VM.assertEq(blocks.prove(hash, above, 1, leaf, path, header), own.height, "height");
    }

    function test_provesTheBlockOfAStateWithoutAPath() public view {
        VM.assertEq(blocks.prove(hash, own, 0, leaf, "", header), own.height, "height");
    }

    function testFuzz_refusesAnotherHash(bytes32 other) public {
        VM.assume(other != hash);
        bytes memory wrong = abi.encodeWithSelector(ExecutionBlocks.WrongBlockHash.selector, other, hash);
        VM.expectRevert(wrong);
        blocks.prove(other, above, 1, leaf, path, header);
        VM.expectRevert(wrong);
        blocks.prove(other, own, 0, leaf, "", header);
    }

    function test_refusesAStateThatWasNotAccepted() public {
        VM.expectRevert(abi.encodeWithSelector(ExecutionBlocks.UnknownState.selector));
        blocks.prove(hash, above, 0, leaf, path, header);
        above.leaf = own.leaf;
        VM.expectRevert(abi.encodeWithSelector(ExecutionBlocks.UnknownState.selector));
        blocks.prove(hash, above, 1, leaf, "", header);
    }

    function test_refusesAHeaderThatTheLeafDoesNotCommitTo() public {
        header[111] ^= 0x01;
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.WrongHeader.selector));
        blocks.prove(hash ^ bytes32(uint256(1)), above, 1, leaf, path, header);
    }

    function test_refusesALeafOfAnotherChain() public {
        leaf[24] ^= 0x01;
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.NotBelow.selector));
        blocks.prove(hash, above, 1, leaf, path, header);
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.WrongLength.selector, 0, 4));
        blocks.prove(hash, own, 0, leaf, "", header);
    }

    function test_refusesAWrongPath() public {
        path[4] ^= 0x01;
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.NotBelow.selector));
        blocks.prove(hash, above, 1, leaf, path, header);
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.NotBelow.selector));
        blocks.prove(hash, own, 0, leaf, path, header);
    }
}
