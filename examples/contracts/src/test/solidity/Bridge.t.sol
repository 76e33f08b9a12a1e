// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Bridge} from "../../main/solidity/Bridge.sol";
import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {MessageQueue} from "../../main/solidity/MessageQueue.sol";
import {SettledBlock, SettledBlocks} from "../../main/solidity/SettledBlock.sol";
import {SignedTransactions} from "../../main/solidity/SignedTransactions.sol";
import {Chain, Wallet, Withdrawal} from "./Chain.sol";
import {VM} from "./Vm.sol";

/// The code of a signer's account on L1, as with EIP-7702. It makes one call when it is paid, and ignores a failure.
contract Delegate {
    bool private accepts;
    bytes private call;
    bool public succeeded;

    function accept(bytes calldata call_) external {
        (accepts, call) = (true, call_);
    }

    receive() external payable {
        require(accepts);
        bytes memory once = call;
        delete call;
        if (once.length != 0) (succeeded,) = msg.sender.call(once);
    }
}

/// The bridge holds 10 ether, and message 0 is not confirmed yet.
contract BridgeTest {
    bytes32 private constant GENESIS = keccak256("genesis");
    uint256 private constant ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141;
    uint256 private constant KEY = 77;

    Chain private chain;
    Bridge private bridge;
    address private exit;
    address private user;

    function setUp() public {
        chain = new Chain();
        bridge = deploy(chain.client());
        exit = bridge.exit();
        user = VM.addr(KEY);
    }

    function deploy(LightClient client) public returns (Bridge) {
        return new Bridge{value: 10 ether}(GENESIS, client, 1, 100);
    }

    function test_needsALightClient() public {
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.NoLightClient.selector));
        this.deploy(LightClient(address(0)));
    }

    function test_message0CreatesTheExitAccount() public view {
        bytes32 hash = keccak256(abi.encodePacked("hotshot4j/exit", uint256(block.chainid), bridge));
        VM.assertEq(uint160(exit), uint160(uint256(hash)), "exit");
        bytes memory expected = abi.encodePacked(uint8(1), bridge, uint64(0), uint64(1), uint32(20), exit);
        VM.assertEq(keccak256(bridge.read(0, uint64(block.number))), keccak256(expected), "message");
    }

    function test_takesDepositsOnlyWhileOpenAndNotOverdue() public {
        bridge.confirm(chain.delivering(address(bridge), 0));
        _refusesDeposit(user, 1 gwei, abi.encodeWithSelector(Bridge.NotOpen.selector));
        _open();
        VM.assertEq(bridge.deposit{value: 3 gwei}(user), 1, "index");
        bytes memory expected = abi.encodePacked(uint8(1), this, uint64(0), uint64(3), uint32(20), user);
        VM.assertEq(keccak256(bridge.read(1, uint64(block.number))), keccak256(expected), "message");
        VM.warp(block.timestamp + 101);
        _refusesDeposit(user, 1 gwei, abi.encodeWithSelector(Bridge.Overdue.selector));
        _withdraw(_transfer(0, 1 gwei));
        bridge.confirm(chain.delivering(address(bridge), 2));
        bridge.deposit{value: 1 gwei}(user);
    }

    function test_refusesDepositsButPaysWhileNoStateIsPostedWithinTheWindow() public {
        _open();
        Withdrawal memory made = _transfer(0, 1 gwei);
        (,, uint64 timestampMillis,) = chain.client().newest();
        VM.warp(timestampMillis / 1000 + 100);
        bridge.deposit{value: 1 gwei}(user);
        VM.warp(timestampMillis / 1000 + 101);
        _refusesDeposit(user, 1 gwei, abi.encodeWithSelector(Bridge.NotSettling.selector));
        _withdraw(made);
        chain.delivering(address(bridge), 1);
        bridge.deposit{value: 1 gwei}(user);
    }

    function test_refusesDepositsThatCouldNotBeMintedOrSpent() public {
        _open();
        VM.deal(address(this), 1 << 200);
        uint256[5] memory amounts = [0, 1, 1 gwei + 1, uint256(1 gwei) << 63, (uint256(1 gwei) << 64) + 1 gwei];
        for (uint256 i = 0; i < amounts.length; i++) {
            _refusesDeposit(user, amounts[i], abi.encodeWithSelector(Bridge.InvalidAmount.selector, amounts[i]));
        }
        bridge.deposit{value: amounts[3] - 1 gwei}(user);
        _refusesDeposit(exit, 1 gwei, abi.encodeWithSelector(Bridge.InvalidRecipient.selector, exit));
        _refusesDeposit(address(0), 1 gwei, abi.encodeWithSelector(Bridge.InvalidRecipient.selector, 0));
        (bool accepted,) = address(bridge).call{value: 1 gwei}("");
        VM.assertTrue(!accepted, "a plain transfer");
    }

    function testFuzz_paysTheSignerAnyNumberOfWeiOnce(uint256 value) public {
        value %= 10 ether;
        _open();
        Withdrawal memory made = _transfer(0, value);
        _withdraw(made);
        VM.assertEq(user.balance, value, "paid");
        bytes memory signed = Wallet.transfer(KEY, 0, exit, value);
        bytes memory repeated = abi.encodeWithSelector(Bridge.AlreadyPaid.selector, keccak256(signed));
        _refuses(made, repeated);
        _refuses(chain.carrying(2, signed), repeated);
    }

    function test_paysOnlyAboveTheLowestHeaderThatHasDeliveredMessage0() public {
        Withdrawal memory early = _transfer(0, 1);
        SettledBlock memory before = chain.delivering(address(bridge), 0);
        SettledBlock memory first = chain.delivering(address(bridge), 1);
        Withdrawal memory between = _transfer(1, 2);
        _refuses(between, abi.encodeWithSelector(Bridge.NotOpen.selector));
        _open();
        _refuses(between, abi.encodeWithSelector(Bridge.BeforeOpening.selector, 4, 5));
        bridge.confirm(first);
        bridge.confirm(before);
        _open();
        _withdraw(between);
        _refuses(early, abi.encodeWithSelector(Bridge.BeforeOpening.selector, 1, 3));
        // A deposit is minted after its block's transactions.
        early.settled = first;
        _refuses(early, abi.encodeWithSelector(Bridge.BeforeOpening.selector, 3, 3));
    }

    function test_refusesInventedAndUnsettledTransfers() public {
        _open();
        Withdrawal memory made = _transfer(0, 1);
        Withdrawal memory other = _transfer(0, 5 ether);
        _refuses(Withdrawal(made.settled, made.proof, other.entry), _error(HotShotProofs.NotInNamespace.selector));
        _refuses(Withdrawal(made.settled, other.proof, other.entry), _error(HotShotProofs.NotInPayload.selector));
        // A fallback block has the empty payload.
        _refuses(Withdrawal(chain.withPart(""), made.proof, made.entry), _error(HotShotProofs.NotInPayload.selector));
        other.settled.leaf = made.settled.leaf;
        other.settled.blockProof = new bytes(4);
        _refuses(other, _error(HotShotProofs.NotBelow.selector));
        made.settled.header = other.settled.header;
        _refuses(made, _error(HotShotProofs.WrongHeader.selector));
        Chain fork = new Chain();
        fork.withPart("");
        _refuses(fork.carrying(2, Wallet.transfer(KEY, 0, exit, 2)), _error(SettledBlocks.UnknownState.selector));
    }

    function test_refusesOtherNamespacesAndRecipients() public {
        _open();
        bytes memory signed = Wallet.transfer(KEY, 0, exit, 1);
        // The L1 entry has messages with any content, and the chain does not execute them.
        uint64[3] memory namespaces = [uint64(1), 3, 0x686f7473686f744c];
        for (uint256 i = 0; i < namespaces.length; i++) {
            bytes memory reason = abi.encodeWithSelector(Bridge.WrongNamespace.selector, namespaces[i]);
            _refuses(chain.carrying(namespaces[i], signed), reason);
        }
        address otherExit = deploy(chain.client()).exit();
        bytes memory misaddressed = abi.encodeWithSelector(Bridge.NotToExit.selector, otherExit);
        _refuses(chain.carrying(2, Wallet.transfer(KEY, 0, otherExit, 1)), misaddressed);
    }

    /// No client executes these copies. They would have other hashes.
    function test_refusesMalleatedCopiesEvenInASettledBlock() public {
        _open();
        bytes memory fields = Wallet.legacy(exit, 9);
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(KEY, keccak256(Wallet.list(bytes.concat(fields, hex"018080"))));
        bytes memory content = bytes.concat(fields, Wallet.signature(v + 10, r, s));
        _withdraw(chain.carrying(2, Wallet.list(content)));
        VM.assertEq(user.balance, 9, "paid");

        bytes memory high = bytes.concat(fields, Wallet.signature(65 - v, r, bytes32(ORDER - uint256(s))));
        _refuses(chain.carrying(2, Wallet.list(high)), _error(SignedTransactions.InvalidTransactionSignature.selector));
        bytes memory malformed = _error(SignedTransactions.MalformedTransaction.selector);
        _refuses(chain.carrying(2, bytes.concat(Wallet.list(content), hex"00")), malformed);
        _refuses(chain.carrying(2, abi.encodePacked(uint8(0xf9), uint16(content.length), content)), malformed);
        _refuses(
            chain.carrying(2, bytes.concat(hex"00", Wallet.list(content))),
            abi.encodeWithSelector(SignedTransactions.UnsupportedType.selector, 0)
        );
    }

    /// Clients execute it, so its coins are gone.
    function test_paysATransferWithoutAChainId() public {
        _open();
        bytes memory fields = Wallet.legacy(exit, 9);
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(KEY, keccak256(Wallet.list(fields)));
        _withdraw(chain.carrying(2, Wallet.list(bytes.concat(fields, Wallet.signature(v, r, s)))));
        VM.assertEq(user.balance, 9, "paid");
    }

    function test_aSignerWithCodeCanRetryButNotCollectTwice() public {
        _open();
        VM.etch(user, type(Delegate).runtimeCode);
        Withdrawal memory made = _transfer(0, 1 ether);
        _refuses(made, abi.encodeWithSelector(Bridge.PaymentFailed.selector, user, 1 ether));
        Delegate(payable(user)).accept(abi.encodeCall(Bridge.withdraw, (made.settled, made.proof, made.entry)));
        _withdraw(made);
        VM.assertTrue(!Delegate(payable(user)).succeeded(), "the nested call fails");
        VM.assertEq(user.balance, 1 ether, "paid once");
    }

    function _open() private {
        bridge.confirm(chain.delivering(address(bridge), 1));
    }

    function _transfer(uint8 nonce, uint256 value) private returns (Withdrawal memory) {
        return chain.carrying(2, Wallet.transfer(KEY, nonce, exit, value));
    }

    function _withdraw(Withdrawal memory made) private {
        bridge.withdraw(made.settled, made.proof, made.entry);
    }

    function _refuses(Withdrawal memory made, bytes memory reason) private {
        VM.expectRevert(reason);
        _withdraw(made);
    }

    function _refusesDeposit(address to, uint256 value, bytes memory reason) private {
        VM.expectRevert(reason);
        bridge.deposit{value: value}(to);
    }

    function _error(bytes4 selector) private pure returns (bytes memory) {
        return abi.encodePacked(selector);
    }
}
