// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateBridge} from "../../main/solidity/StateBridge.sol";
import {Machine, Settled} from "./Machine.sol";
import {Owners} from "./Owners.sol";
import {VM} from "./Vm.sol";

/// An owner that lets the world decide what happens while it is being paid.
contract Payee {
    ExitWorld private immutable world = ExitWorld(msg.sender);

    receive() external payable {
        world.onPayment();
    }
}

/// Users, members, relayers and time, which act in any order, before and after a freeze. The world keeps its own books,
/// predicts from them whether the bridge accepts each call, and reverts if the bridge decides otherwise. Amounts are in
/// gwei. The chain runs on after the freeze, and its table may be faulty.
contract ExitWorld {
    uint256 private constant OWNERS = 4;
    uint64 private constant WINDOW = 6 days;
    uint64 private constant DELAY = 14 days;
    address private constant COLD = address(0xc01d);

    struct Payment {
        address owner;
        uint64 amount;
        uint256 time;
        bool isPaid;
    }

    struct State {
        uint64 delivered;
        uint64 withdrawals;
        uint64 held;
        uint64[OWNERS] cash;
        uint256 time;
        bytes confirmation;
        bytes[OWNERS] proofs;
    }

    Machine private immutable machine = new Machine(keccak256("genesis"));
    StateBridge private immutable bridge;

    uint256 private time = 1_800_000_000;
    Payment[] private messages;
    Payment[] private withdrawals;
    bytes[] private encoded;
    State private chain;
    State[] private posted;

    // The expected state of the bridge.
    uint256 private anchor;
    bool private isFrozen;
    uint64 private escapedAmount;
    mapping(uint64 count => bool) private hasRoot;
    mapping(address owner => bool) private hasEscaped;
    mapping(address sender => mapping(bytes32 id => bool)) private isUsed;

    mapping(address account => uint256) private received;
    mapping(address owner => bool) private refuses;

    /// The call that is being paid, which its payee repeats.
    bytes private running;
    /// Selects what the payee then asks for on behalf of others; 0 for nothing.
    uint256 private callback;

    constructor() {
        VM.warp(time);
        bridge = new StateBridge(keccak256("genesis"), machine.client(), 1, WINDOW, block.chainid, DELAY, Owners.TABLE);
        bytes memory code = address(new Payee()).code;
        for (uint256 i = 0; i < OWNERS; i++) {
            VM.etch(Owners.account(i), code);
            _setCash(i, 0);
        }
        post(false);
        confirm(0);
    }

    /// @param id selects one of four ids, or none
    function deposit(uint256 owner, uint32 amount, uint8 id) public {
        VM.warp(time);
        address sender = Owners.account(owner % OWNERS);
        bytes32 name = bytes32(uint256(id % 8));
        bytes memory call = abi.encodeCall(bridge.deposit, ("a"));
        bool isAccepted = _takesDeposits();
        if (id % 2 == 0) {
            call = abi.encodeCall(bridge.depositOnce, ("a", name));
            isAccepted = isAccepted && !isUsed[sender][name];
        }
        uint256 value = (uint256(amount) + 1) * 1 gwei;
        VM.deal(sender, sender.balance + value);
        VM.prank(sender);
        (bool accepted,) = address(bridge).call{value: value}(call);
        require(accepted == isAccepted, "deposit");
        if (accepted) {
            messages.push(Payment(sender, uint64(amount) + 1, time, false));
            isUsed[sender][name] = true;
        } else {
            VM.deal(sender, sender.balance - value);
        }
    }

    function send(uint256 owner) external {
        address sender = Owners.account(owner % OWNERS);
        _call(sender, abi.encodeCall(bridge.send, (0, "a")), !isFrozen, "send");
        if (!isFrozen) messages.push(Payment(sender, 0, time, false));
    }

    /// @param fails whether the machine's handler throws, which refunds the deposit as a withdrawal
    function deliver(bool fails) public {
        if (chain.delivered == messages.length) return;
        Payment storage message = messages[chain.delivered];
        if (fails && message.amount > 0) {
            _append(message.owner, message.amount, int64(chain.delivered));
        } else {
            uint256 owner = uint160(message.owner) % 16;
            chain.held += message.amount;
            _setCash(owner, chain.cash[owner] + message.amount);
        }
        chain.delivered++;
    }

    /// The library lets no machine withdraw more than it holds.
    function withdraw(uint256 owner, uint32 amount) public {
        owner %= OWNERS;
        uint64 most = _min(chain.cash[owner], chain.held);
        if (most == 0) return;
        uint64 taken = 1 + amount % most;
        chain.held -= taken;
        _setCash(owner, chain.cash[owner] - taken);
        _append(Owners.account(owner), taken, -1);
    }

    /// A fault of the machine, which creates a balance or loses one.
    function miscount(uint256 owner, uint32 amount) external {
        if (amount % 4 == 0) _setCash(owner % OWNERS, amount);
    }

    function post(bool endsEpoch) public {
        machine.follow(address(bridge), chain.delivered);
        machine.hold(chain.held);
        Settled memory settled = machine.settleAt(endsEpoch, uint64(time * 1000));
        chain.time = time;
        posted.push(chain);
        State storage state = posted[posted.length - 1];
        state.confirmation =
            abi.encodeCall(bridge.confirm, (settled.state, settled.slot, settled.proofs[5], settled.proofs[7]));
        for (uint256 i = 0; i < OWNERS; i++) {
            state.proofs[i] = machine.proveInTable(Owners.key(Owners.TABLE, Owners.account(i)));
        }
    }

    function confirm(uint256 pick) public {
        pick %= posted.length;
        _call(COLD, posted[pick].confirmation, !isFrozen, "confirm");
        if (isFrozen) return;
        hasRoot[posted[pick].withdrawals] = true;
        if (pick > anchor) anchor = pick;
    }

    /// A round of a healthy chain, so that runs get far enough to have all three parts.
    function thrive(uint256 owner, uint32 amount) external {
        owner %= OWNERS;
        deposit(owner, amount, 1);
        while (chain.delivered < messages.length) deliver(false);
        withdraw(owner, amount / 3);
        post(false);
        confirm(posted.length - 1);
        deposit(owner + 1, amount / 2, 1);
    }

    function wait(uint32 duration) external {
        time += duration % 5 days;
    }

    /// @param waits whether to go to the last second of the delay and the next, once the chain has a history
    function freeze(bool waits) public {
        if (waits && posted.length > 6 && time < _freezableAt()) {
            time = _freezableAt();
            freeze(false);
            time++;
        }
        bool isAccepted = !isFrozen && time > _freezableAt();
        _call(COLD, abi.encodeCall(bridge.freeze, ()), isAccepted, "freeze");
        isFrozen = isFrozen || isAccepted;
    }

    /// Lets an owner refuse ether or take it, and chooses what the next payee does while it is being paid.
    function behave(uint256 owner, bool refuses_, uint256 callback_) external {
        (refuses[Owners.account(owner % OWNERS)], callback) = (refuses_, callback_);
    }

    /// Tries a withdrawal under the root of a posted state, whether or not that is confirmed.
    /// @param isDirected whether the payee has it paid to `COLD`
    function claim(uint256 index, uint256 state, bool isDirected) public {
        uint64 count = posted[state % posted.length].withdrawals;
        if (count == 0) return;
        index %= count;
        bytes memory path = machine.path(index, count);
        bytes memory call = isDirected
            ? abi.encodeCall(bridge.claimTo, (encoded[index], count, path, COLD))
            : abi.encodeCall(bridge.claim, (encoded[index], count, path));
        _payOnce(withdrawals[index], call, hasRoot[count], isDirected);
    }

    function refund(uint256 index, bool isDirected) public {
        if (messages.length == 0) return;
        index = messages.length - 1 - index % messages.length; // The fuzzer favours small numbers.
        bytes memory call = isDirected
            ? abi.encodeCall(bridge.refundTo, (uint64(index), COLD))
            : abi.encodeCall(bridge.refund, (uint64(index)));
        _payOnce(messages[index], call, isFrozen && index >= posted[anchor].delivered, isDirected);
    }

    /// @param state selects the anchor's proof if it is even, and otherwise that of any posted state
    function escape(uint256 number, uint256 state, bool isDirected) public {
        number %= OWNERS;
        address owner = Owners.account(number);
        bytes memory proof = posted[state % 2 == 0 ? anchor : state / 2 % posted.length].proofs[number];
        uint64 amount = _min(posted[anchor].cash[number], posted[anchor].held - escapedAmount);
        bool isAccepted = isFrozen && amount > 0 && keccak256(proof) == keccak256(posted[anchor].proofs[number])
            && !hasEscaped[owner] && (isDirected || !refuses[owner]);
        if (isAccepted) (hasEscaped[owner], escapedAmount) = (true, escapedAmount + amount);
        bytes memory call =
            isDirected ? abi.encodeCall(bridge.escapeTo, (COLD, proof)) : abi.encodeCall(bridge.escape, (owner, proof));
        _pay(owner, amount, call, isAccepted, isDirected);
    }

    /// Runs while the bridge pays an owner.
    function onPayment() external {
        require(!refuses[msg.sender], "refused");
        _call(msg.sender, running, false, "paid again");
        uint256 pick = callback;
        if (pick == 0) return;
        callback = 0;
        claim(pick, pick >> 8, false);
        refund(pick, false);
        escape(pick, 0, false);
    }

    /// Checks the payments and the bridge's balance against the books.
    function check() public view {
        State storage state = posted[anchor];
        uint256 owed = state.held - escapedAmount;
        VM.assertEq(bridge.held(), owed, "held");
        VM.assertEq(bridge.freezableAt(), _freezableAt(), "freezableAt");
        for (uint256 i = 0; i < state.withdrawals; i++) {
            if (!withdrawals[i].isPaid) owed += withdrawals[i].amount;
        }
        for (uint256 i = state.delivered; i < messages.length; i++) {
            if (!messages[i].isPaid) owed += messages[i].amount;
        }
        VM.assertEq(address(bridge).balance, owed * 1 gwei, "the three parts are the bridge's balance");
        for (uint256 i = 0; i <= OWNERS; i++) {
            address account = i < OWNERS ? Owners.account(i) : COLD;
            VM.assertEq(account.balance, received[account] * 1 gwei, "received");
        }
    }

    /// Freezes the bridge, and lets everybody leave. Only ether that the table gives to nobody may remain.
    function drain() external {
        time += 2 * DELAY;
        freeze(false);
        uint256 promised;
        for (uint256 i = 0; i < OWNERS; i++) {
            escape(i, 0, refuses[Owners.account(i)]);
            promised += posted[anchor].cash[i];
        }
        for (uint256 i = 0; i < withdrawals.length; i++) {
            claim(i, anchor, refuses[withdrawals[i].owner]);
        }
        for (uint256 i = 0; i < messages.length; i++) {
            refund(i, refuses[messages[messages.length - 1 - i].owner]);
        }
        check();
        uint256 held = posted[anchor].held;
        VM.assertEq(address(bridge).balance, (promised < held ? held - promised : 0) * 1 gwei, "left");
    }

    function _payOnce(Payment storage it, bytes memory call, bool isDue, bool isDirected) private {
        bool isAccepted = isDue && it.amount > 0 && !it.isPaid && (isDirected || !refuses[it.owner]);
        it.isPaid = it.isPaid || isAccepted;
        _pay(it.owner, it.amount, call, isAccepted, isDirected);
    }

    /// The books come first, because the payee may call back.
    function _pay(address owner, uint64 amount, bytes memory call, bool isAccepted, bool isDirected) private {
        if (isAccepted) received[isDirected ? COLD : owner] += amount;
        running = call;
        _call(isDirected ? owner : COLD, call, isAccepted, "payment");
    }

    function _call(address sender, bytes memory call, bool isAccepted, string memory what) private {
        VM.warp(time);
        VM.prank(sender);
        (bool accepted,) = address(bridge).call(call);
        require(accepted == isAccepted, what);
    }

    function _takesDeposits() private view returns (bool) {
        bool isSettling = time <= posted[posted.length - 1].time + WINDOW && time <= _freezableAt();
        return !isFrozen && isSettling && time <= _waitingSince() + WINDOW;
    }

    /// The time of the oldest unconfirmed message, or now if there is none.
    function _waitingSince() private view returns (uint256) {
        uint256 next = posted[anchor].delivered;
        return next < messages.length ? messages[next].time : time;
    }

    function _freezableAt() private view returns (uint256) {
        return _min(uint64(posted[anchor].time), uint64(_waitingSince())) + DELAY;
    }

    function _append(address to, uint64 amount, int64 message) private {
        encoded.push(machine.withdraw(to, amount, message));
        withdrawals.push(Payment(to, amount, time, false));
        chain.withdrawals++;
    }

    function _setCash(uint256 owner, uint64 amount) private {
        chain.cash[owner] = amount;
        machine.putInTable(Owners.key(Owners.TABLE, Owners.account(owner)), Owners.value(amount));
    }

    function _min(uint64 one, uint64 other) private pure returns (uint64) {
        return one < other ? one : other;
    }
}

contract StateBridgeExitInvariantsTest {
    struct FuzzSelector {
        address addr;
        bytes4[] selectors;
    }

    ExitWorld private world;

    function setUp() public {
        world = new ExitWorld();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(world);
    }

    function excludeSelectors() external view returns (FuzzSelector[] memory excluded) {
        excluded = new FuzzSelector[](1);
        excluded[0] = FuzzSelector(address(world), new bytes4[](2));
        (excluded[0].selectors[0], excluded[0].selectors[1]) = (world.drain.selector, world.onPayment.selector);
    }

    /// forge-config: default.invariant.depth = 150
    function invariant_eachPartIsPaidOnceFromItsOwnEther() public view {
        world.check();
    }

    function afterInvariant() public {
        world.drain();
    }
}
