// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {FinalizedState} from "../../main/solidity/FinalizedState.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {Rollup} from "../../main/solidity/Rollup.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";

/// Both phases: what is fixed, in which order, and by whom.
contract RollupTest is Network {
    address private constant OPERATOR = address(0xbeef);
    address private constant NEXT = address(0xcafe);

    Members private members;
    bytes private committee;
    LightClient private client;
    Rollup private rollup;
    Rollup private forced;

    function setUp() public {
        members = found(4, 1);
        committee = encode(members);
        client = new LightClient(GENESIS, 1, keccak256(committee));
        rollup = new Rollup(7, client, address(0), 3, GENESIS);
        forced = new Rollup(7, LightClient(address(0)), OPERATOR, 3, GENESIS);
    }

    function test_statesFixRangesWithoutGaps() public {
        FinalizedState memory first = stateAt(10, committee);
        FinalizedState memory second = stateAt(25, committee);
        VM.expectEmit();
        emit Rollup.Sequenced(7, 3, 10, first.blocks);
        _sequence(first);
        VM.assertEq(rollup.sequencedUntil(), 10, "cursor");
        VM.expectEmit();
        emit Rollup.Sequenced(7, 10, 25, second.blocks);
        _sequence(second);
        VM.assertEq(rollup.sequencedUntil(), 25, "cursor");
        bytes32 expected = keccak256(abi.encode(bytes32(0), 3, 10, first.blocks));
        expected = keccak256(abi.encode(expected, 10, 25, second.blocks));
        VM.assertEq(rollup.accumulator(), expected, "accumulator");
        (, uint64 height,,) = client.newest();
        VM.assertEq(height, 25, "the light client has them, too");
    }

    function test_whoComesSecondLosesNothing() public {
        FinalizedState memory newer = stateAt(25, committee);
        client.update(newer, committee, certify(newer, members));
        FinalizedState memory older = stateAt(10, committee);
        VM.expectEmit();
        emit Rollup.Sequenced(7, 3, 25, newer.blocks);
        _sequence(older);
        _refused(older, abi.encodeWithSelector(Rollup.NothingNew.selector, 25, 25));
        _refused(newer, abi.encodeWithSelector(Rollup.NothingNew.selector, 25, 25));
    }

    function test_nothingIsFixedBeforeTheFirstHeight() public {
        _refused(stateAt(2, committee), abi.encodeWithSelector(Rollup.NothingNew.selector, 2, 3));
        _refused(stateAt(3, committee), abi.encodeWithSelector(Rollup.NothingNew.selector, 3, 3));
        _sequence(stateAt(4, committee));
    }

    function test_statesThatTheLightClientRefusesAreRefused() public {
        FinalizedState memory state = stateAt(10, committee);
        state.epoch = 2;
        _refused(state, abi.encodeWithSelector(LightClient.WrongEpoch.selector, 2, 1));
        VM.assertEq(rollup.sequencedUntil(), 3, "cursor");
    }

    function test_batchesAreFixedInOrder() public {
        Rollup.Batch[] memory batches = new Rollup.Batch[](3);
        batches[0] = Rollup.Batch(5, 0, "a");
        batches[1] = Rollup.Batch(5, 1, "bc");
        batches[2] = Rollup.Batch(9, 0, "");
        bytes32 expected;
        for (uint256 i = 0; i < 3; i++) {
            (uint64 height, uint32 part, bytes memory transactions) =
                (batches[i].height, batches[i].part, batches[i].transactions);
            VM.expectEmit();
            emit Rollup.Forced(7, height, part, transactions);
            expected = keccak256(abi.encode(expected, height, part, keccak256(transactions)));
        }
        _force(batches);
        VM.assertEq(forced.accumulator(), expected, "accumulator");
        _assertNext(9, 1);
    }

    /// A caller that was told a later place, or an earlier one, changes nothing: it would leave a gap, or repeat.
    function test_whoKnowsAnotherCursorIsRefused() public {
        Rollup.Batch[] memory one = new Rollup.Batch[](1);
        one[0] = Rollup.Batch(9, 0, "a");
        _refusedAt(4, 0, one);
        _refusedAt(3, 1, one);
        _refusedAt(2, 0, one);
        _assertNext(3, 0);
        _force(one);
        _assertNext(9, 1);
    }

    /// Any pair of numbers after any other: the next part, or part 0 of a higher block.
    function testFuzz_batchesHaveNoGaps(uint64 height, uint32 part, uint64 nextHeight, uint32 nextPart) public {
        // Near the cursor, where the decisions are.
        (height, part, nextHeight, nextPart) = (height % 4 + 2, part % 2, nextHeight % 4 + 2, nextPart % 4);
        bool first = height >= 3 && part == 0;
        _tryOne(height, part, first, 3, 0);
        if (first) {
            bool second = (nextHeight == height && nextPart == 1) || (nextHeight > height && nextPart == 0);
            _tryOne(nextHeight, nextPart, second, height, 1);
            if (second) _assertNext(nextHeight, nextPart + 1);
        }
    }

    function test_oneCallBringsSoMuch() public {
        uint256 most = forced.MAX_BYTES();
        Rollup.Batch[] memory batches = new Rollup.Batch[](2);
        batches[0] = Rollup.Batch(5, 0, new bytes(most - 1));
        batches[1] = Rollup.Batch(5, 1, new bytes(2));
        _force(batches, abi.encodeWithSelector(Rollup.TooManyBytes.selector, most + 1, most));
        batches[1] = Rollup.Batch(5, 1, new bytes(1));
        _force(batches);
    }

    function test_onlyTheOperatorForces() public {
        Rollup.Batch[] memory none = new Rollup.Batch[](0);
        VM.expectRevert(abi.encodeWithSelector(Rollup.NotOperator.selector, address(this), OPERATOR));
        forced.forceBatches(3, 0, none);
        VM.expectRevert(abi.encodeWithSelector(Rollup.PhaseTwo.selector));
        rollup.forceBatches(3, 0, none);
        VM.expectRevert(abi.encodeWithSelector(Rollup.PhaseTwo.selector));
        rollup.nextBatch();
    }

    function test_anOperatorLeavesNoRoomForStates() public {
        FinalizedState memory state = stateAt(10, committee);
        bytes memory reason = abi.encodeWithSelector(Rollup.PhaseOne.selector, OPERATOR);
        VM.expectRevert(reason);
        forced.sequence(state, "", "");
        VM.expectRevert(reason);
        forced.sequencedUntil();
    }

    function test_phaseTwoNeedsALightClient() public {
        VM.expectRevert(abi.encodeWithSelector(Rollup.NoLightClient.selector, OPERATOR));
        new Rollup(7, LightClient(OPERATOR), address(0), 3, GENESIS);
    }

    function test_phaseTwoNeedsALightClientOfItsNetwork() public {
        VM.expectRevert(abi.encodeWithSelector(Rollup.WrongNetwork.selector, bytes32("other"), GENESIS));
        new Rollup(7, client, address(0), 3, "other");
    }

    function test_theIdentityOutlastsBatches() public {
        _sequence(stateAt(10, committee));
        _tryOne(9, 0, true, 3, 0);
        Rollup[2] memory both = [rollup, forced];
        for (uint256 i = 0; i < 2; i++) {
            VM.assertEq(both[i].firstHeight(), 3, "first height");
            VM.assertEq(both[i].genesis(), GENESIS, "genesis");
            VM.assertEq(both[i].deployedAt(), block.number, "block");
        }
    }

    function test_theOperatorIsReplacedInTwoSteps() public {
        VM.expectEmit();
        emit Rollup.OperatorProposed(NEXT);
        _propose(NEXT);
        _tryOne(5, 0, true, 3, 0);
        _notOperator(NEXT, OPERATOR);

        VM.expectEmit();
        emit Rollup.OperatorChanged(OPERATOR, NEXT);
        VM.prank(NEXT);
        forced.acceptOperator();
        _notOperator(OPERATOR, NEXT);
        _notProposed(NEXT, address(0));
        Rollup.Batch[] memory one = new Rollup.Batch[](1);
        one[0] = Rollup.Batch(5, 1, "a");
        VM.prank(NEXT);
        forced.forceBatches(5, 1, one);
        _assertNext(5, 2);
    }

    function test_onlyTheLatestProposalCanBeAccepted() public {
        _notProposed(NEXT, address(0));
        _propose(NEXT);
        _notProposed(address(this), NEXT);
        _propose(address(0));
        _notProposed(NEXT, address(0));
        VM.assertTrue(forced.operator() == OPERATOR, "operator");
    }

    function test_phaseTwoNeverGetsAnOperator() public {
        VM.expectRevert(abi.encodeWithSelector(Rollup.PhaseTwo.selector));
        rollup.proposeOperator(NEXT);
        VM.expectRevert(abi.encodeWithSelector(Rollup.PhaseTwo.selector));
        rollup.acceptOperator();
    }

    function _propose(address proposed) private {
        VM.prank(OPERATOR);
        forced.proposeOperator(proposed);
    }

    function _notOperator(address caller, address operator) private {
        bytes memory reason = abi.encodeWithSelector(Rollup.NotOperator.selector, caller, operator);
        VM.expectRevert(reason);
        VM.prank(caller);
        forced.forceBatches(5, 1, new Rollup.Batch[](0));
        VM.expectRevert(reason);
        VM.prank(caller);
        forced.proposeOperator(caller);
    }

    function _notProposed(address caller, address proposed) private {
        VM.expectRevert(abi.encodeWithSelector(Rollup.NotProposed.selector, caller, proposed));
        VM.prank(caller);
        forced.acceptOperator();
    }

    function _sequence(FinalizedState memory state) private {
        rollup.sequence(state, committee, certify(state, members));
    }

    function _refused(FinalizedState memory state, bytes memory reason) private {
        bytes memory signatures = certify(state, members);
        VM.expectRevert(reason);
        rollup.sequence(state, committee, signatures);
    }

    function _force(Rollup.Batch[] memory batches) private {
        _force(batches, "");
    }

    /// With a reason it is refused for that.
    function _force(Rollup.Batch[] memory batches, bytes memory reason) private {
        (uint64 height, uint32 part) = forced.nextBatch();
        _forceAt(height, part, batches, reason);
    }

    function _refusedAt(uint64 height, uint32 part, Rollup.Batch[] memory batches) private {
        _forceAt(height, part, batches, abi.encodeWithSelector(Rollup.WrongCursor.selector, height, part, 3, 0));
    }

    function _forceAt(uint64 height, uint32 part, Rollup.Batch[] memory batches, bytes memory reason) private {
        if (reason.length != 0) VM.expectRevert(reason);
        VM.prank(OPERATOR);
        forced.forceBatches(height, part, batches);
    }

    function _tryOne(uint64 height, uint32 part, bool possible, uint64 nextHeight, uint32 nextPart) private {
        Rollup.Batch[] memory one = new Rollup.Batch[](1);
        one[0] = Rollup.Batch(height, part, "a");
        bytes memory reason = abi.encodeWithSelector(Rollup.WrongBatch.selector, height, part, nextHeight, nextPart);
        _force(one, possible ? bytes("") : reason);
    }

    function _assertNext(uint64 height, uint32 part) private view {
        (uint64 nextHeight, uint32 nextPart) = forced.nextBatch();
        VM.assertEq(nextHeight, height, "height");
        VM.assertEq(nextPart, part, "part");
    }
}
