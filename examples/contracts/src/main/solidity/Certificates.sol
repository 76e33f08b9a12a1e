// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// Tells whether members with more than two thirds of the stake of a committee have signed.
///
/// A committee is 28 bytes for each member, `address (20) | stake (8, big-endian)`, ascending by address. Members that
/// have none share the first entry, with address zero: their stake counts and nobody signs for them. Signatures are 65
/// bytes each, `r | s | v`, in ascending order of the signers' addresses.
library Certificates {
    /// The committee is empty, cut short, or its addresses do not ascend.
    error MalformedCommittee();
    /// The signatures are not 65 bytes each.
    error MalformedSignatures(uint256 length);
    /// The signature at this index is nobody's, or its v is not 27 or 28.
    error InvalidSignature(uint256 index);
    /// The s of the signature at this index is above half the order of the curve.
    error HighS(uint256 index);
    /// The signer is no member: a stranger, or a member that has signed something else.
    error NotAMember(address signer);
    /// The member has signed twice, or its signature stands behind that of a higher address.
    error OutOfOrder(address signer);
    /// The signers have two thirds of the stake or less.
    error NotEnoughStake(uint256 signers, uint256 total);

    uint256 private constant MEMBER = 28;
    uint256 private constant SIGNATURE = 65;
    uint256 private constant HALF_ORDER = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0;

    /// Refuses what is no certificate, saying why.
    /// @param digest what was signed
    /// @param committee whose hash the caller has checked
    function check(bytes32 digest, bytes calldata committee, bytes calldata signatures) internal pure {
        if (committee.length == 0 || committee.length % MEMBER != 0) revert MalformedCommittee();
        if (signatures.length % SIGNATURE != 0) revert MalformedSignatures(signatures.length);
        uint256 total;
        uint256 signed;
        uint256 next;
        address previous;
        address signer = _signer(digest, signatures, next);
        // Both ascend, so one pass over the members meets every signer. No sum of 64-bit stakes comes near 256 bits.
        unchecked {
            for (uint256 offset = 0; offset < committee.length; offset += MEMBER) {
                (address member, uint256 stake) = _member(committee, offset);
                if (member <= previous && offset != 0) revert MalformedCommittee();
                previous = member;
                total += stake;
                if (member == signer && signer != address(0)) {
                    signed += stake;
                    next += SIGNATURE;
                    signer = _signer(digest, signatures, next);
                }
            }
            if (signer != address(0)) _refuse(signer, committee);
            if (signed * 3 <= total * 2) revert NotEnoughStake(signed, total);
        }
    }

    /// Zero behind the last signature, and only there.
    function _signer(bytes32 digest, bytes calldata signatures, uint256 offset) private pure returns (address signer) {
        if (offset == signatures.length) return address(0);
        bytes32 r;
        bytes32 s;
        uint8 v;
        assembly ("memory-safe") {
            let signature := add(signatures.offset, offset)
            r := calldataload(signature)
            s := calldataload(add(signature, 32))
            v := byte(0, calldataload(add(signature, 64)))
        }
        if (uint256(s) > HALF_ORDER) revert HighS(offset / SIGNATURE);
        signer = ecrecover(digest, v, r, s);
        if (signer == address(0)) revert InvalidSignature(offset / SIGNATURE);
    }

    function _member(bytes calldata committee, uint256 offset) private pure returns (address member, uint256 stake) {
        uint256 word;
        assembly ("memory-safe") {
            word := calldataload(add(committee.offset, offset))
        }
        return (address(uint160(word >> 96)), uint64(word >> 32));
    }

    /// Of a signer that was not met: why.
    function _refuse(address signer, bytes calldata committee) private pure {
        for (uint256 offset = 0; offset < committee.length; offset += MEMBER) {
            (address member,) = _member(committee, offset);
            if (member == signer) revert OutOfOrder(signer);
        }
        revert NotAMember(signer);
    }
}
