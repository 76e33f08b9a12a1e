// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {LightClient} from "../../main/solidity/LightClient.sol";
import {StakeTable} from "../../main/solidity/StakeTable.sol";
import {Stakers} from "./Stakers.sol";
import {VM} from "./Vm.sol";

/// An owner that refuses ether, or makes a call while it is paid.
contract Owner {
    bool private refusing;
    bytes private data;
    bytes public answer;

    function set(bool refusing_, bytes memory data_) external {
        (refusing, data) = (refusing_, data_);
    }

    receive() external payable {
        require(!refusing);
        (, answer) = msg.sender.call(data);
    }
}

contract StakeTableTest is Stakers {
    address private constant ALICE = address(0xa11ce);
    address private constant BOB = address(0xb0b);
    bytes private constant UNSIGNED = abi.encodePacked(StakeTable.InvalidSignature.selector);

    function setUp() public {
        deploy(address(0));
    }

    function test_termsAreInRange() public {
        uint64 year = 365 days;
        uint64[4][8] memory refused = [
            [0, 1, 1, uint64(1)],
            [year + 1, 1, 1, 1],
            [1, 0, 1, uint64(1)],
            [1, 2 ** 55 + 1, 1, uint64(1)],
            [1, 1, 100 * 2 ** 55 + 1, uint64(1)],
            [1, 1, 0, uint64(1)],
            [1, 1, 1, uint64(0)],
            [1, 1, 1, year + 1]
        ];
        for (uint256 i = 0; i < refused.length; i++) {
            try this.create(refused[i]) {
                revert("accepted");
            } catch (bytes memory refusal) {
                same(refusal, abi.encodePacked(StakeTable.InvalidTerms.selector));
            }
        }
        this.create([year, 2 ** 55, 100 * 2 ** 55, year]);
        (, bytes memory terms) = address(table).staticcall(abi.encodeCall(table.terms, ()));
        same(terms, abi.encode(light.genesis(), light, PERIOD, MINIMUM, 40, 0, DELAY));
    }

    function create(uint64[4] memory terms) external {
        new StakeTable(LightClient(address(light)), terms[0], terms[1], terms[2], ADMITTER, terms[3]);
    }

    function test_stakesAreWholeGweiWhoseTotalFitsACommittee() public {
        uint256[3] memory refused = [uint256(9 gwei), 10 gwei + 1, (2 ** 55 + 1) * 1 gwei];
        for (uint256 i = 0; i < refused.length; i++) {
            bytes memory data = registration(ALICE, 1, refused[i] / 1 gwei, "");
            same(attempt(ALICE, refused[i], data), abi.encodePacked(StakeTable.InvalidAmount.selector, refused[i]));
        }
        ok(register(ALICE, 1, 2 ** 55));
        same(register(ALICE, 1, 1), abi.encodeWithSelector(StakeTable.InvalidAmount.selector, 1 gwei));
        VM.assertTrue(table.MAX_SEATS() * table.MAX_STAKE() < 2 ** 62, "twice the total is a long");
    }

    function test_aUrlIsBounded() public {
        bytes memory refusal = abi.encodeWithSelector(StakeTable.UrlTooLong.selector, 129);
        same(attempt(ALICE, 10 gwei, registration(ALICE, 1, 10, new bytes(129))), refusal);
        ok(attempt(ALICE, 10 gwei, registration(ALICE, 1, 10, new bytes(128))));
    }

    function test_aSignatureBindsCallerAmountKeyUrlTableAndChain() public {
        bytes memory data = registration(ALICE, 1, 10, "url");
        same(attempt(BOB, 10 gwei, data), UNSIGNED);
        same(attempt(ALICE, 11 gwei, data), UNSIGNED);
        // The address, the key and the URL.
        uint256[3] memory offsets = [uint256(35), 36, 164];
        for (uint256 i = 0; i < offsets.length; i++) {
            data[offsets[i]] ^= 0x01;
            same(attempt(ALICE, 10 gwei, data), UNSIGNED);
            data[offsets[i]] ^= 0x01;
        }
        VM.chainId(5);
        same(attempt(ALICE, 10 gwei, data), UNSIGNED);
        data = registration(ALICE, 1, 10, "url");
        StakeTable first = table;
        deploy(address(0));
        same(attempt(ALICE, 10 gwei, data), UNSIGNED);
        table = first;
        ok(attempt(ALICE, 10 gwei, data));
    }

    function test_nobodySignsForTheZeroAddressOrWithOtherLengths() public {
        same(attempt(ALICE, 10 gwei, abi.encodeCall(table.register, (address(0), 0, "", new bytes(194)))), UNSIGNED);
        bytes memory data = registration(ALICE, 1, 10, "url");
        data[227] = bytes1(uint8(195)); // The signatures' length.
        same(attempt(ALICE, 10 gwei, data), UNSIGNED);
    }

    function test_aSignatureIsUsedOnceEvenAfterAClaim() public {
        bytes memory data = registration(ALICE, 1, 10, "url");
        ok(attempt(ALICE, 10 gwei, data));
        same(attempt(ALICE, 0, data), UNSIGNED);
        leaveAndWait(ALICE, 1);
        ok(claim(ALICE, 1, ""));
        same(attempt(ALICE, 10 gwei, data), UNSIGNED);
        ok(register(BOB, 1, 10));
    }

    function test_onlyTheOwnerUsesAnAddressUntilItsClaim() public {
        deploy(ADMITTER);
        admit(ALICE, 10);
        admit(ADMITTER, 99);
        ok(register(ALICE, 1, 10));
        bytes memory refusal = abi.encodeWithSelector(StakeTable.NotOwner.selector, ALICE);
        same(register(ADMITTER, 1, 10), refusal);
        same(resign(ADMITTER, 1), refusal);
        same(resign(VM.addr(1), 1), refusal);
        admit(ALICE, 0);
        leaveAndWait(ALICE, 1);
        same(register(ADMITTER, 1, 10), refusal);
        same(claim(ADMITTER, 1, ""), refusal);
        ok(claim(ALICE, 1, ""));
        VM.assertEq(ALICE.balance, 10 gwei, "paid");
        same(claim(ALICE, 1, ""), abi.encodeWithSelector(StakeTable.NotOwner.selector, 0));
    }

    function test_aLimitCountsAllUnclaimedStakes() public {
        deploy(ADMITTER);
        bytes memory refusal = abi.encodeWithSelector(StakeTable.NotAdmitter.selector, ADMITTER);
        same(attempt(ALICE, 0, abi.encodeCall(table.admit, (ALICE, 99))), refusal);
        same(register(ALICE, 1, 10), abi.encodeWithSelector(StakeTable.OverLimit.selector, 10, 0));
        admit(ALICE, 25);
        ok(register(ALICE, 1, 10));
        ok(register(ALICE, 2, 15));
        same(register(ALICE, 2, 1), abi.encodeWithSelector(StakeTable.OverLimit.selector, 26, 25));
        leaveAndWait(ALICE, 1);
        same(register(ALICE, 3, 10), abi.encodeWithSelector(StakeTable.OverLimit.selector, 35, 25));
        ok(claim(ALICE, 1, ""));
        ok(register(ALICE, 3, 10));
    }

    function test_aFullTableDropsItsLastLowestSeatWhichIsClaimedLikeALeavers() public {
        for (uint256 member = 1; member <= 100; member++) {
            ok(register(ALICE, member, member == 3 || member == 7 ? 10 : 20));
        }
        same(register(BOB, 101, 10), abi.encodeWithSelector(StakeTable.TableFull.selector, 10));
        ok(register(ALICE, 3, 0)); // A change needs no free seat.
        ok(register(BOB, 101, 11));
        bytes[] memory seats = table.seats();
        VM.assertEq(seats.length, 100, "seats");
        isSeat(seats[2], 3, 10);
        isSeat(seats[6], 8, 20);
        isSeat(seats[99], 101, 11);
        same(resign(ALICE, 7), abi.encodePacked(StakeTable.NotSeated.selector));
        same(register(ALICE, 7, 0), abi.encodeWithSelector(StakeTable.TableFull.selector, 10));
        ok(seal());
        pass(DELAY);
        ok(claim(ALICE, 7, ""));
    }

    function test_aSealKeepsItsSeatsAndIsFoundBehindLaterOnes() public {
        uint64 first = uint64(block.number) + 1;
        for (uint256 i = 0; i < 9; i++) {
            pass(PERIOD);
            ok(register(ALICE, 1, 10));
            ok(seal());
            pass(0);
        }
        ok(resign(ALICE, 1));
        for (uint64 until = first - 1; until <= block.number; until++) {
            (uint256 number, uint64 l1Block,, bytes[] memory seats) = table.sealAt(until);
            VM.assertEq(number, (until + 2 - first) / 2, "number");
            VM.assertEq(seats.length, number == 0 ? 0 : 1, "seats");
            if (number == 0) continue;
            VM.assertEq(l1Block, first + 2 * (number - 1), "block");
            isSeat(seats[0], 1, 10 * number);
        }
        VM.expectRevert(abi.encodeWithSelector(StakeTable.FutureBlock.selector, block.number + 1, block.number));
        table.sealAt(uint64(block.number + 1));
    }

    function test_theDelayRunsFromTheFirstSealWithoutTheSeatWhateverIsSealedLater() public {
        ok(register(ALICE, 1, 10));
        ok(seal());
        same(claim(ALICE, 1, ""), abi.encodePacked(StakeTable.StillSeated.selector));
        ok(resign(ALICE, 1));
        pass(PERIOD - 1);
        same(seal(), abi.encodeWithSelector(StakeTable.TooEarly.selector, block.timestamp + 1));
        pass(1000 days);
        same(claim(ALICE, 1, ""), abi.encodePacked(StakeTable.NotSealed.selector));
        ok(seal());
        pass(PERIOD);
        ok(seal());
        pass(DELAY - PERIOD - 1);
        ok(seal());
        same(claim(ALICE, 1, ""), abi.encodeWithSelector(StakeTable.TooEarly.selector, block.timestamp + 1));
        pass(1);
        ok(claim(ALICE, 1, ""));
    }

    function test_aStakeThatTakesItsSeatAgainNeedsANewDelay() public {
        ok(register(ALICE, 1, 10));
        leaveAndWait(ALICE, 1);
        ok(register(ALICE, 1, 5));
        isSeat(table.seats()[0], 1, 15);
        same(claim(ALICE, 1, ""), abi.encodePacked(StakeTable.StillSeated.selector));
        ok(resign(ALICE, 1));
        same(claim(ALICE, 1, ""), abi.encodePacked(StakeTable.NotSealed.selector));
    }

    function test_aClaimNeedsTheLightClientsCommitteeWithoutTheAddress() public {
        ok(register(ALICE, 1, 10));
        leaveAndWait(ALICE, 1);
        bytes memory other = abi.encodePacked(VM.addr(2), uint64(1));
        bytes memory own = abi.encodePacked(VM.addr(1), uint64(1));
        bytes memory refusal = abi.encodeWithSelector(StakeTable.StillMember.selector, block.timestamp + 180 days);
        bytes[2] memory committees = [bytes.concat(own, other), bytes.concat(other, own)];
        for (uint256 i = 0; i < 2; i++) {
            light.set(committees[i]);
            same(claim(ALICE, 1, committees[i]), refusal);
        }
        refusal = abi.encodeWithSelector(StakeTable.WrongCommittee.selector, keccak256(other), light.committee());
        same(claim(ALICE, 1, other), refusal);
        light.set(other);
        ok(claim(ALICE, 1, other));
    }

    function test_noLightClientHoldsAStakeForMoreThan180Days() public {
        ok(register(ALICE, 1, 10));
        leaveAndWait(ALICE, 1);
        light.set("a committee that nobody knows");
        pass(180 days - 1);
        VM.assertEq(bytes4(claim(ALICE, 1, "")), StakeTable.WrongCommittee.selector, "held");
        pass(1);
        VM.etch(address(light), hex"fe");
        ok(claim(ALICE, 1, ""));
    }

    function test_anOwnerWithCodeIsPaidOnceAndCanTryAgain() public {
        Owner owner = new Owner();
        ok(register(BOB, 2, 10));
        ok(register(address(owner), 1, 10));
        leaveAndWait(address(owner), 1);
        owner.set(true, "");
        same(claim(address(owner), 1, ""), abi.encodePacked(StakeTable.PaymentFailed.selector));
        owner.set(false, abi.encodeCall(table.claim, (VM.addr(1), "")));
        ok(claim(address(owner), 1, ""));
        same(owner.answer(), abi.encodeWithSelector(StakeTable.NotOwner.selector, 0));
        VM.assertEq(address(table).balance, 10 gwei, "the other stake");
    }

    function admit(address owner, uint64 limit) private {
        ok(attempt(ADMITTER, 0, abi.encodeCall(table.admit, (owner, limit))));
    }

    function leaveAndWait(address owner, uint256 member) private {
        ok(resign(owner, member));
        ok(seal());
        pass(DELAY);
    }

    function isSeat(bytes memory seat, uint256 member, uint256 amount) private pure {
        VM.assertEq(bytes28(seat), bytes28(abi.encodePacked(VM.addr(member), uint64(amount))), "seat");
    }

    function same(bytes memory actual, bytes memory expected) private pure {
        VM.assertEq(bytes32(actual), bytes32(expected), "start");
        VM.assertEq(keccak256(actual), keccak256(expected), "rest");
    }
}
