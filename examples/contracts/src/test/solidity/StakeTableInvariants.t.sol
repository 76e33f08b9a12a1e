// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Stakers} from "./Stakers.sol";
import {VM} from "./Vm.sol";

/// Two owners use four addresses at random. A model decides which calls must succeed.
contract Market is Stakers {
    /// @param due when the delay ends, or 0
    struct Model {
        address owner;
        uint256 amount;
        bool seated;
        uint256 due;
    }

    uint256 private constant MEMBERS = 4;

    mapping(uint256 => Model) private model;
    mapping(address => uint256) private repaid;
    uint256 private inCommittee;
    bytes private committee;
    uint256 private nextSeal;

    constructor() {
        deploy(address(0));
    }

    function stake(uint256 pick, bool first, uint8 added) external {
        (uint256 member, address caller) = (pick % MEMBERS + 1, ownerOf(first));
        Model memory before = model[member];
        bool allowed = (before.amount == 0 || before.owner == caller) && before.amount + added >= MINIMUM;
        require(allowed == (register(caller, member, added).length == 0), "register");
        if (allowed) model[member] = Model(caller, before.amount + added, true, 0);
    }

    /// Both owners try.
    function giveUp(uint256 pick) external {
        Model storage it = model[pick % MEMBERS + 1];
        for (uint256 i = 0; i < 2; i++) {
            bool allowed = it.seated && it.owner == ownerOf(i == 0);
            require(allowed == (resign(ownerOf(i == 0), pick % MEMBERS + 1).length == 0), "resign");
            if (allowed) it.seated = false;
        }
    }

    function sealAndWait(uint256 halfDays) public {
        bool allowed = block.timestamp >= nextSeal;
        require(allowed == (seal().length == 0), "seal");
        for (uint256 member = 1; allowed && member <= MEMBERS; member++) {
            Model storage it = model[member];
            if (it.amount > 0 && !it.seated && it.due == 0) it.due = block.timestamp + DELAY;
            nextSeal = block.timestamp + PERIOD;
        }
        pass(halfDays % 20 * 12 hours);
    }

    function changeCommittee(uint256 pick) external {
        inCommittee = pick % MEMBERS + 1;
        committee = abi.encodePacked(VM.addr(inCommittee), uint64(1));
        light.set(committee);
    }

    /// Both owners try every address.
    function claimAll() external {
        for (uint256 i = 0; i < 2 * MEMBERS; i++) {
            (uint256 member, address caller) = (i / 2 + 1, ownerOf(i % 2 == 0));
            Model memory it = model[member];
            uint256 free = it.due + (member == inCommittee ? 180 days : 0);
            bool allowed = it.owner == caller && it.due != 0 && block.timestamp >= free;
            require(allowed == (claim(caller, member, committee).length == 0), "claim");
            if (!allowed) continue;
            repaid[caller] += it.amount * 1 gwei;
            delete model[member];
        }
    }

    function check() external view {
        uint256 unclaimed;
        uint256 seated;
        for (uint256 member = 1; member <= MEMBERS; member++) {
            unclaimed += model[member].amount;
            seated += model[member].seated ? 1 : 0;
        }
        VM.assertEq(address(table).balance, unclaimed * 1 gwei, "balance");
        VM.assertEq(table.staked(ownerOf(true)) + table.staked(ownerOf(false)), unclaimed, "staked");
        VM.assertEq(table.seats().length, seated, "seats");
        VM.assertEq(ownerOf(true).balance, repaid[ownerOf(true)], "paid");
        VM.assertEq(ownerOf(false).balance, repaid[ownerOf(false)], "paid");
    }

    function ownerOf(bool first) private pure returns (address) {
        return first ? address(0xa11ce) : address(0xb0b);
    }
}

contract StakeTableInvariantsTest {
    Market private market;

    function setUp() public {
        market = new Market();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(market);
    }

    function invariant_theBalanceIsTheUnclaimedStakesAndEachIsPaidOnceToItsOwner() public view {
        market.check();
    }
}
