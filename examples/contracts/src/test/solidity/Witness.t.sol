// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";
import {Witness} from "./Witness.sol";

/// From signatures of members to a transaction, with nothing between that has to be trusted.
contract WitnessTest is Network {
    function test_aTransactionIsShownToAContract() public {
        string memory json = VM.readFile("src/test/vectors/proofs.json");
        Members memory members = found(4, 1);
        bytes memory committee = encode(members);
        LightClient client = new LightClient(GENESIS, 1, keccak256(committee));
        Witness witness = new Witness(client);
        FinalizedState memory state = stateAt(uint64(VM.parseJsonUint(json, ".whole.until")), committee);
        state.blocks = VM.parseJsonBytes32(json, ".whole.blocks");
        Witness.Evidence memory shown = Witness.Evidence({
            state: state,
            slot: 0,
            leaf: VM.parseJsonBytes(json, ".whole.leaf"),
            blockProof: VM.parseJsonBytes(json, ".whole.blockProof"),
            header: VM.parseJsonBytes(json, ".whole.header"),
            transactionProof: VM.parseJsonBytes(json, ".whole.transactionProof"),
            transaction: VM.parseJsonBytes(json, ".whole.transaction")
        });
        VM.expectRevert(abi.encodeWithSelector(Witness.UnknownState.selector));
        witness.show(shown);
        client.update(state, committee, certify(state, members));
        witness.show(shown);
        VM.assertEq(witness.heights(keccak256(shown.transaction)), VM.parseJsonUint(json, ".whole.height"), "height");

        shown.transaction[8] ^= 0x01;
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.NotInNamespace.selector));
        witness.show(shown);
    }
}
