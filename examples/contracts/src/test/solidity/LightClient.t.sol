// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Certificates} from "../../main/solidity/Certificates.sol";
import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";

/// S-32: which states a light client takes, and why it refuses others. Certificates by themselves: `CertificatesTest`.
contract LightClientTest is Network {
    Members private members;
    bytes private committee;
    LightClient private client;

    function setUp() public {
        _begin(4);
    }

    function test_committeesOfAnySizeAreFollowed() public {
        uint256[4] memory sizes = [uint256(4), 10, 31, 100];
        for (uint256 i = 0; i < sizes.length; i++) {
            _begin(sizes[i]);
            for (uint64 height = 7; height < 9; height++) {
                FinalizedState memory state = stateAt(height, committee);
                VM.expectEmit();
                emit LightClient.Finalized(height, state.blocks, height - 7);
                _take(state);
                _assertNewest(1, height, state.timestampMillis, state.blocks);
                VM.assertTrue(client.isFinalized(state, height - 7), "in the history");
                VM.assertTrue(!client.isFinalized(state, height - 6), "in one slot only");
            }
        }
    }

    /// L-02: a state that was taken already, and an older one.
    function test_heightsRise() public {
        _take(stateAt(7, committee));
        _refused(stateAt(7, committee), abi.encodeWithSelector(LightClient.OldHeight.selector, 7, 7));
        _refused(stateAt(6, committee), abi.encodeWithSelector(LightClient.OldHeight.selector, 6, 7));
        FinalizedState memory last = stateAt(8, committee);
        last.height = type(uint64).max;
        _take(last);
    }

    /// L-03: a state of another network.
    function test_anotherNetworkIsRefused() public {
        client = new LightClient(keccak256("another genesis"), 1, keccak256(committee));
        FinalizedState memory state = stateAt(7, committee);
        bytes memory signatures = certify(state, members);
        (bool taken, bytes memory reason) = _try(state, committee, signatures);
        VM.assertTrue(!taken && bytes4(reason) == Certificates.NotAMember.selector, "signed by strangers");
    }

    /// L-06: members who found a committee of their own.
    function test_anotherCommitteeIsRefused() public {
        Members memory others = found(4, 99);
        bytes memory given = encode(others);
        FinalizedState memory state = stateAt(7, given);
        bytes memory signatures = certify(state, others);
        VM.expectRevert(
            abi.encodeWithSelector(LightClient.WrongCommittee.selector, keccak256(given), keccak256(committee))
        );
        client.update(state, given, signatures);
    }

    /// L-07: no epoch is left out, and none comes again.
    function test_epochsFollowEachOther() public {
        Members memory next = found(10, 2);
        bytes memory nextCommittee = encode(next);
        FinalizedState memory end = stateAt(7, nextCommittee);
        end.nextEpoch = 2;
        VM.expectEmit();
        emit LightClient.EpochBegun(2, keccak256(nextCommittee));
        _take(end);
        _assertNewest(2, 7, end.timestampMillis, end.blocks);
        VM.assertEq(client.committee(), keccak256(nextCommittee), "committee");

        FinalizedState memory state = stateAt(8, nextCommittee);
        _refused(state, abi.encodeWithSelector(LightClient.WrongEpoch.selector, 1, 2));
        (state.epoch, state.nextEpoch) = (2, 2);
        bytes memory signatures = certify(state, members);
        bytes memory old = committee;
        VM.expectRevert(
            abi.encodeWithSelector(LightClient.WrongCommittee.selector, keccak256(old), keccak256(nextCommittee))
        );
        client.update(state, old, signatures);
        client.update(state, nextCommittee, certify(state, next));
        _assertNewest(2, 8, state.timestampMillis, state.blocks);
    }

    /// Epoch 2 has no founder, epoch 3 only raises the protocol version, and epoch 4 has new members again.
    function test_everyEndIsTakenOnceAndInOrder() public {
        Members[4] memory all = [members, found(7, 2), found(7, 2), found(4, 3)];
        for (uint64 epoch = 1; epoch < 4; epoch++) {
            for (uint64 signers = 1; signers < 4; signers++) {
                if (signers != epoch) {
                    // An end cannot be skipped, and a former committee cannot sign another one.
                    FinalizedState memory other = _end(signers, 1000, all[signers]);
                    _refusedFrom(all[signers - 1], other, LightClient.WrongEpoch.selector);
                }
            }
            FinalizedState memory end = _end(epoch, 10 * epoch, all[epoch]);
            client.update(end, encode(all[epoch - 1]), certify(end, all[epoch - 1]));
            _assertNewest(epoch + 1, end.height, end.timestampMillis, end.blocks);
            VM.assertEq(client.committee(), keccak256(encode(all[epoch])), "committee");
        }
        for (uint64 former = 1; former < 4; former++) {
            FinalizedState memory later = stateAt(31, encode(all[former - 1]));
            (later.epoch, later.nextEpoch) = (former, former);
            _refusedFrom(all[former - 1], later, LightClient.WrongEpoch.selector);
            (later.epoch, later.nextEpoch) = (4, 4);
            _refusedFrom(all[former - 1], later, LightClient.WrongCommittee.selector);
        }
    }

    function _end(uint64 epoch, uint64 height, Members memory next) private pure returns (FinalizedState memory end) {
        end = stateAt(height, encode(next));
        (end.epoch, end.nextEpoch) = (epoch, epoch + 1);
    }

    function _refusedFrom(Members memory signers, FinalizedState memory state, bytes4 expected) private {
        (bool taken, bytes memory reason) = _try(state, encode(signers), certify(state, signers));
        VM.assertTrue(!taken && bytes4(reason) == expected, "refused for the expected reason");
    }

    function test_laterEpochsWait() public {
        FinalizedState memory state = stateAt(7, committee);
        (state.epoch, state.nextEpoch) = (2, 2);
        _refused(state, abi.encodeWithSelector(LightClient.WrongEpoch.selector, 2, 1));
    }

    function test_nextEpochsThatCannotBeAreRefused() public {
        FinalizedState memory state = stateAt(7, committee);
        for (uint64 next = 0; next < 4; next++) {
            state.nextEpoch = next;
            if (next == 0 || next == 3) {
                _refused(state, abi.encodeWithSelector(LightClient.WrongNextEpoch.selector, next, 1));
            }
        }
        (state.nextEpoch, state.nextCommittee) = (1, keccak256("another"));
        _refused(state, abi.encodeWithSelector(LightClient.WrongNextEpoch.selector, 1, 1));
        client = new LightClient(GENESIS, type(uint64).max, keccak256(committee));
        (state.epoch, state.nextEpoch) = (type(uint64).max, 0);
        _refused(state, abi.encodeWithSelector(LightClient.WrongNextEpoch.selector, 0, type(uint64).max));
    }

    function test_historyGoesRound() public {
        uint256 size = client.HISTORY();
        // As if all but one slot had been written: the number of states is the last field of the first slot.
        VM.store(address(client), 0, bytes32(((size - 1) << 192) | 1));
        _take(stateAt(7, committee));
        _take(stateAt(8, committee));
        VM.assertTrue(client.isFinalized(stateAt(7, committee), size - 1), "the last slot");
        VM.assertTrue(client.isFinalized(stateAt(8, committee), 0), "the first one again");
        VM.assertTrue(!client.isFinalized(stateAt(8, committee), size), "no slot");
        VM.assertTrue(!client.isFinalized(stateAt(9, committee), 1), "never taken");
    }

    function test_lagIsThatOfTheNewestState() public {
        VM.warp(1_800_000_100);
        VM.assertTrue(client.lagOverEscapeHatchThreshold(1_800_000_099), "no state yet");
        FinalizedState memory state = stateAt(7, committee);
        state.timestampMillis = 1_800_000_040_001;
        _take(state);
        VM.assertTrue(client.lagOverEscapeHatchThreshold(59), "59.999 s are more than 59");
        VM.assertTrue(!client.lagOverEscapeHatchThreshold(60), "and less than 60");
        VM.assertTrue(!client.lagOverEscapeHatchThreshold(type(uint256).max), "any threshold");
        VM.warp(1_800_000_000);
        VM.assertTrue(!client.lagOverEscapeHatchThreshold(0), "clocks that differ");
    }

    /// L-01: no byte of what is brought can be another one.
    /// forge-config: default.fuzz.runs = 8
    function testFuzz_everyAlteredByteIsRefused(uint8 change) public {
        VM.assume(change != 0);
        FinalizedState memory state = stateAt(7, committee);
        bytes memory given = committee;
        bytes memory signatures = certify(state, members);
        for (uint256 i = 0; i < given.length; i++) {
            given[i] ^= bytes1(change);
            _assertRefused(state, given, signatures);
            given[i] ^= bytes1(change);
        }
        for (uint256 i = 0; i < signatures.length; i++) {
            signatures[i] ^= bytes1(change);
            _assertRefused(state, given, signatures);
            signatures[i] ^= bytes1(change);
        }
        for (uint256 shift = 0; shift < 256; shift += 8) {
            bytes32 other = bytes32(uint256(change) << shift);
            _assertRefused(_with(state, state.height, state.leaf ^ other, state.blocks), given, signatures);
            _assertRefused(_with(state, state.height, state.leaf, state.blocks ^ other), given, signatures);
        }
        for (uint256 shift = 0; shift < 64; shift += 8) {
            uint64 other = uint64(uint256(change) << shift);
            _assertRefused(_with(state, state.height ^ other, state.leaf, state.blocks), given, signatures);
            FinalizedState memory changed = stateAt(7, committee);
            changed.timestampMillis ^= other;
            _assertRefused(changed, given, signatures);
        }
        VM.assertTrue(client.committee() == state.nextCommittee, "nothing has changed");
        client.update(state, given, signatures);
    }

    function _with(FinalizedState memory state, uint64 height, bytes32 leaf, bytes32 blocks)
        private
        pure
        returns (FinalizedState memory)
    {
        return FinalizedState(
            state.epoch, height, leaf, blocks, state.timestampMillis, state.nextEpoch, state.nextCommittee
        );
    }

    function _begin(uint256 count) private {
        members = found(count, count);
        committee = encode(members);
        client = new LightClient(GENESIS, 1, keccak256(committee));
    }

    function _take(FinalizedState memory state) private {
        client.update(state, committee, certify(state, members));
    }

    function _refused(FinalizedState memory state, bytes memory reason) private {
        bytes memory signatures = certify(state, members);
        VM.expectRevert(reason);
        client.update(state, committee, signatures);
    }

    function _try(FinalizedState memory state, bytes memory given, bytes memory signatures)
        private
        returns (bool taken, bytes memory reason)
    {
        (taken, reason) = address(client).call(abi.encodeCall(LightClient.update, (state, given, signatures)));
    }

    function _assertRefused(FinalizedState memory state, bytes memory given, bytes memory signatures) private {
        (bool taken, bytes memory reason) = _try(state, given, signatures);
        bytes4 named = bytes4(reason);
        VM.assertTrue(
            !taken
                && (named == LightClient.WrongCommittee.selector
                    || named == LightClient.OldHeight.selector
                    || named == Certificates.HighS.selector
                    || named == Certificates.InvalidSignature.selector
                    || named == Certificates.NotAMember.selector
                    || named == Certificates.OutOfOrder.selector),
            "refused by name"
        );
    }

    function _assertNewest(uint64 epoch, uint64 height, uint64 time, bytes32 blocks) private view {
        (uint64 actualEpoch, uint64 actualHeight, uint64 actualTime, bytes32 actualBlocks) = client.newest();
        VM.assertEq(actualEpoch, epoch, "epoch");
        VM.assertEq(actualHeight, height, "height");
        VM.assertEq(actualTime, time, "time");
        VM.assertEq(actualBlocks, blocks, "blocks");
    }
}
