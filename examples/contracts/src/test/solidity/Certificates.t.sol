// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {Certificates} from "../../main/solidity/Certificates.sol";
import {Members, Network} from "./Network.sol";
import {VM} from "./Vm.sol";

/// What is a certificate, and what is wrong with the rest.
contract CertificatesTest is Network {
    uint256 private constant ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141;
    bytes32 private constant DIGEST = keccak256("signed");

    function check(bytes calldata committee, bytes calldata signatures) external pure {
        Certificates.check(DIGEST, committee, signatures);
    }

    function test_twoThirdsAreTooLittle() public {
        Members memory members = found(6, 1);
        _refused(members, _sign(members, 0x0f), abi.encodeWithSelector(Certificates.NotEnoughStake.selector, 4, 6));
        _refused(members, "", abi.encodeWithSelector(Certificates.NotEnoughStake.selector, 0, 6));
        this.check(encode(members), _sign(members, 0x1f));
    }

    function testFuzz_stakeDecides(uint64[7] calldata stakes, uint256 signers) public {
        Members memory members = found(7, 1);
        uint256 signed;
        uint256 total;
        for (uint256 i = 0; i < 7; i++) {
            members.stakes[i] = stakes[i];
            total += stakes[i];
            if (signers >> i & 1 == 1) signed += stakes[i];
        }
        bytes memory signatures = _sign(members, signers);
        if (signed * 3 > total * 2) {
            this.check(encode(members), signatures);
        } else {
            _refused(members, signatures, abi.encodeWithSelector(Certificates.NotEnoughStake.selector, signed, total));
        }
    }

    /// L-04: signers that come twice or out of order.
    function test_signersCountOnceAndInOrder() public {
        Members memory members = found(4, 1);
        (bytes memory a, bytes memory b, bytes memory c) = (_sign(members, 1), _sign(members, 2), _sign(members, 4));
        bytes4 outOfOrder = Certificates.OutOfOrder.selector;
        address first = VM.addr(members.keys[0]);
        address second = VM.addr(members.keys[1]);
        _refused(members, bytes.concat(a, a, b), abi.encodeWithSelector(outOfOrder, first));
        _refused(members, bytes.concat(a, b, b), abi.encodeWithSelector(outOfOrder, second));
        _refused(members, bytes.concat(a, b, c, a), abi.encodeWithSelector(outOfOrder, first));
        _refused(members, bytes.concat(a, c, b), abi.encodeWithSelector(outOfOrder, second));
        this.check(encode(members), bytes.concat(a, b, c));
    }

    function testFuzz_strangersAreRefused(uint128 key) public {
        VM.assume(key != 0);
        Members memory members = found(4, 1);
        bytes memory stranger = signature(key, DIGEST);
        bytes memory reason = abi.encodeWithSelector(Certificates.NotAMember.selector, VM.addr(key));
        _refused(members, bytes.concat(_sign(members, 7), stranger), reason);
        _refused(members, bytes.concat(stranger, _sign(members, 7)), reason);
    }

    /// L-05: the same signer with the other s and v, which is valid for the curve and a second form of one signature.
    function testFuzz_highSIsRefused(uint8 index) public {
        Members memory members = found(4, 1);
        index %= 3;
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(members.keys[index], DIGEST);
        bytes32 high = bytes32(ORDER - uint256(s));
        VM.assertTrue(ecrecover(DIGEST, 55 - v, r, high) == VM.addr(members.keys[index]), "valid for the curve");
        bytes memory signatures;
        for (uint256 i = 0; i < 3; i++) {
            signatures =
                bytes.concat(signatures, i == index ? abi.encodePacked(r, high, 55 - v) : _sign(members, 1 << i));
        }
        _refused(members, signatures, abi.encodeWithSelector(Certificates.HighS.selector, index));
    }

    function test_whatNobodyCanHaveSignedIsRefused() public {
        Members memory members = found(4, 1);
        (uint8 v, bytes32 r, bytes32 s) = VM.sign(members.keys[1], DIGEST);
        bytes memory invalid = abi.encodeWithSelector(Certificates.InvalidSignature.selector, 1);
        bytes memory first = _sign(members, 1);
        _refused(members, abi.encodePacked(first, r, s, v - 27), invalid);
        _refused(members, abi.encodePacked(first, r, s, uint8(29)), invalid);
        _refused(members, abi.encodePacked(first, bytes32(0), s, v), invalid);
        _refused(members, abi.encodePacked(first, r, bytes32(0), v), invalid);
        _refused(members, abi.encodePacked(first, ORDER, s, v), invalid);
    }

    function test_lengthsAreChecked() public {
        Members memory members = found(4, 1);
        bytes memory signatures = _sign(members, 7);
        bytes4 malformed = Certificates.MalformedSignatures.selector;
        _refused(members, bytes.concat(signatures, hex"00"), abi.encodeWithSelector(malformed, 196));
        _refused(members, new bytes(64), abi.encodeWithSelector(malformed, 64));
        _malformed("");
        _malformed(new bytes(27));
        _malformed(bytes.concat(encode(members), hex"00"));
    }

    function test_addressesOfMembersAscend() public {
        Members memory members = found(4, 1);
        (members.keys[1], members.keys[2]) = (members.keys[2], members.keys[1]);
        _malformed(encode(members));
        members.keys[1] = members.keys[2];
        _malformed(encode(members));
        _malformed(new bytes(56));
    }

    function test_nobodySignsForMembersWithoutAddress() public {
        Members memory members = found(4, 1);
        bytes memory committee = abi.encodePacked(address(0), uint64(9), encode(members));
        bytes4 notEnough = Certificates.NotEnoughStake.selector;
        _refused(committee, "", abi.encodeWithSelector(notEnough, 0, 13));
        _refused(committee, _sign(members, 15), abi.encodeWithSelector(notEnough, 4, 13));
        bytes memory nobody = abi.encodePacked(new bytes(64), uint8(27));
        _refused(committee, nobody, abi.encodeWithSelector(Certificates.InvalidSignature.selector, 0));
        committee = abi.encodePacked(address(0), uint64(1), encode(members));
        this.check(committee, _sign(members, 15));
    }

    /// Signatures of the members whose bits are set.
    function _sign(Members memory members, uint256 signers) private pure returns (bytes memory signatures) {
        for (uint256 i = 0; i < members.keys.length; i++) {
            if (signers >> i & 1 == 1) signatures = bytes.concat(signatures, signature(members.keys[i], DIGEST));
        }
    }

    function _malformed(bytes memory committee) private {
        _refused(committee, "", abi.encodeWithSelector(Certificates.MalformedCommittee.selector));
    }

    function _refused(Members memory members, bytes memory signatures, bytes memory reason) private {
        _refused(encode(members), signatures, reason);
    }

    function _refused(bytes memory committee, bytes memory signatures, bytes memory reason) private {
        VM.expectRevert(reason);
        this.check(committee, signatures);
    }
}
