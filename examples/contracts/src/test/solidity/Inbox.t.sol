// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {Inbox} from "../../main/solidity/Inbox.sol";
import {LightClient} from "../../main/solidity/LightClient.sol";
import {MessageQueue} from "../../main/solidity/MessageQueue.sol";
import {SettledBlock, SettledBlocks} from "../../main/solidity/SettledBlock.sol";
import {Chain} from "./Chain.sol";
import {VM} from "./Vm.sol";

/// The inbox is deployed in L1 block 10, at time 1000, with a window of 100 s.
contract InboxTest {
    bytes32 private constant GENESIS = keccak256("genesis");

    Chain private chain;
    Inbox private inbox;

    function setUp() public {
        VM.roll(10);
        VM.warp(1000);
        chain = new Chain();
        inbox = deploy(GENESIS, chain.client(), 1, 100);
    }

    function deploy(bytes32 genesis, LightClient client, uint64 step, uint64 window) public returns (Inbox) {
        return new Inbox(genesis, client, step, window);
    }

    function test_refusesBadSettings() public {
        LightClient client = chain.client();
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.WrongGenesis.selector, bytes32(0), GENESIS));
        this.deploy(0, client, 1, 1);
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidSetting.selector, 0));
        this.deploy(GENESIS, client, 0, 1);
        this.deploy(GENESIS, client, 1024, 30 days);
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidSetting.selector, 1025));
        this.deploy(GENESIS, client, 1025, 1);
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidSetting.selector, 30 days + 1));
        this.deploy(GENESIS, client, 1, 30 days + 1);
    }

    function test_takesOneTo4096BytesAndNoEther() public {
        inbox.send(1, new bytes(1));
        inbox.send(1, new bytes(4096));
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidDataLength.selector, 0));
        inbox.send(1, "");
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.InvalidDataLength.selector, 4097));
        inbox.send(1, new bytes(4097));
        (bool accepted,) = address(inbox).call{value: 1}(abi.encodeCall(inbox.send, (1, "a")));
        VM.assertTrue(!accepted && inbox.count() == 2 && inbox.exit() == address(0), "refused");
    }

    function testFuzz_readsWhatWasSent(address sender, uint64 namespace, bytes calldata data) public {
        VM.assume(data.length > 0 && data.length <= 4096);
        VM.prank(sender);
        inbox.send(namespace, data);
        bytes memory expected = abi.encodePacked(uint8(1), sender, namespace, uint64(0), uint32(data.length), data);
        VM.assertEq(keccak256(inbox.read(0, 10)), keccak256(expected), "message");
    }

    function test_readsAtMost16AndNothingSentLater() public {
        _send(20);
        VM.roll(11);
        _send(3);
        VM.assertEq(uint8(inbox.read(0, 10)[0]), 16, "full");
        VM.assertEq(uint8(inbox.read(16, 10)[0]), 4, "rest of the block");
        VM.assertEq(uint8(inbox.read(16, 11)[0]), 7, "both blocks");
        VM.assertEq(keccak256(inbox.read(23, 11)), keccak256(hex"00"), "at the end");
        VM.assertEq(keccak256(inbox.read(type(uint64).max, 11)), keccak256(hex"00"), "past the end");
    }

    function test_readsOnlyBlocksFromTheDeploymentToTheHead() public {
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.BlockNotReached.selector, 11, 10));
        inbox.read(0, 11);
        VM.expectRevert(abi.encodeWithSelector(MessageQueue.BeforeDeployment.selector, 9, 10));
        inbox.read(0, 9);
    }

    function test_isOverdueWhileTheOldestUnconfirmedMessageIsOld() public {
        _send(1);
        VM.warp(1050);
        _send(1);
        VM.warp(1100);
        VM.assertTrue(!inbox.overdue(), "at the window");
        VM.warp(1101);
        VM.assertTrue(inbox.overdue(), "past the window");
        inbox.confirm(chain.delivering(address(inbox), 1));
        VM.assertEq(inbox.age(), 51, "second message");
        inbox.confirm(chain.delivering(address(inbox), 2));
        VM.warp(9999);
        VM.assertTrue(!inbox.overdue(), "idle");
    }

    function test_anOlderHeaderDoesNotLowerNext() public {
        _send(3);
        SettledBlock memory older = chain.delivering(address(inbox), 1);
        inbox.confirm(chain.withPart(bytes.concat(chain.position(address(inbox), 3), "the members' part")));
        inbox.confirm(older);
        VM.assertEq(inbox.next(), 3, "next");
    }

    function test_refusesAnotherInboxAndMessagesThatWereNeverSent() public {
        _send(1);
        _refuses(chain.delivering(address(1), 1), abi.encodeWithSelector(MessageQueue.OtherInbox.selector, address(1)));
        _refuses(chain.delivering(address(inbox), 2), abi.encodeWithSelector(MessageQueue.NeverSent.selector, 2, 1));
    }

    function test_refusesHeadersWithoutAPosition() public {
        _send(1);
        bytes memory none = abi.encodeWithSelector(MessageQueue.NoPosition.selector);
        bytes memory position = chain.position(address(inbox), 1);
        _refuses(chain.withPart(""), none);
        // Another format, with data of the application's choice behind the members' part.
        _refuses(chain.withPart(bytes.concat(hex"01", position)), none);
        // The part is empty or short, and the rest of the position belongs to the next committee.
        _refuses(chain.withTail(0, abi.encodePacked(uint32(1 << 31), position)), none);
        _refuses(chain.withTail(0, abi.encodePacked(uint32((1 << 31) + 76), position)), none);
        position[0] = 0x02;
        _refuses(chain.withPart(position), none);
    }

    function test_masksTheMarkOfAnEpochsEnd() public {
        _send(1);
        bytes memory position = chain.position(address(inbox), 1);
        inbox.confirm(chain.withTail(0, abi.encodePacked(uint32((1 << 31) + 77), position, "next committee")));
        VM.assertEq(inbox.next(), 1, "next");
    }

    function test_refusesInventedAndUnsettledHeaders() public {
        _send(2);
        SettledBlock memory settled = chain.delivering(address(inbox), 1);
        settled.header[settled.header.length - 1] = 0x02;
        _refuses(settled, abi.encodeWithSelector(HotShotProofs.WrongHeader.selector));
        _refuses(new Chain().delivering(address(inbox), 2), abi.encodeWithSelector(SettledBlocks.UnknownState.selector));
    }

    function test_worksWithoutALightClientExceptForConfirm() public {
        inbox = deploy(GENESIS, LightClient(address(0)), 1, 1);
        _send(1);
        _refuses(chain.delivering(address(inbox), 1), abi.encodeWithSelector(MessageQueue.NoLightClient.selector));
    }

    function _send(uint256 count) private {
        for (uint256 i = 0; i < count; i++) {
            inbox.send(5, "data");
        }
    }

    function _refuses(SettledBlock memory settled, bytes memory reason) private {
        VM.expectRevert(reason);
        inbox.confirm(settled);
    }
}
