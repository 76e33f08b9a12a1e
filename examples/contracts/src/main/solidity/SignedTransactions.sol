// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// Reads signed Ethereum transactions of types 0, 1 and 2, in canonical RLP only.
///
/// The chain id, the fees and the content of the access list are signed but not interpreted: the caller must know that
/// an execution client has accepted the transaction.
library SignedTransactions {
    /// Only types 0, 1 and 2 are read.
    error UnsupportedType(uint8 given);
    /// The bytes are not the canonical encoding of a transaction.
    error MalformedTransaction();
    /// `v` is out of range, `s` is in the upper half, or no signer can be recovered.
    error InvalidTransactionSignature();

    /// @param to zero if the transaction creates a contract
    struct Transfer {
        address from;
        address to;
        uint256 value;
    }

    uint256 private constant TEXT = 0x80;
    uint256 private constant LIST = 0xc0;
    uint256 private constant SHORT = 55;
    uint256 private constant HALF_ORDER = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0;

    /// Returns the signer, recipient and value of a transaction in the encoding of EIP-2718.
    function read(bytes calldata transaction) internal pure returns (Transfer memory transfer) {
        if (transaction.length == 0) revert MalformedTransaction();
        uint8 kind = uint8(transaction[0]);
        if (kind >= LIST) kind = 0;
        else if (kind != 1 && kind != 2) revert UnsupportedType(kind);
        (bytes calldata fields, bytes calldata rest) = _item(kind == 0 ? transaction : transaction[1:], LIST);
        if (rest.length != 0) revert MalformedTransaction();

        // Nonce, gas price and gas limit. Type 1 adds the chain id, and type 2 also the priority fee.
        rest = fields;
        for (uint256 i = 0; i < 3 + kind; i++) {
            (, rest) = _number(rest);
        }
        (transfer.to, rest) = _recipient(rest);
        (transfer.value, rest) = _number(rest);
        (, rest) = _item(rest, TEXT);
        if (kind != 0) (, rest) = _item(rest, LIST);
        transfer.from = _signer(kind, fields[:fields.length - rest.length], rest);
    }

    /// @param signed the encoded fields before the signature
    function _signer(uint8 kind, bytes memory signed, bytes calldata signature) private pure returns (address signer) {
        uint256 v;
        uint256 r;
        uint256 s;
        (v, signature) = _number(signature);
        (r, signature) = _number(signature);
        (s, signature) = _number(signature);
        if (signature.length != 0) revert MalformedTransaction();

        bytes memory prefix;
        if (kind != 0) {
            if (v > 1) revert InvalidTransactionSignature();
            prefix = abi.encodePacked(kind);
            v += 27;
        } else if (v >= 35) {
            // EIP-155: the chain id and two zeros are signed as well.
            signed = bytes.concat(signed, _encoded((v - 35) / 2), hex"8080");
            v = 27 + (v - 35) % 2;
        } else if (v != 27 && v != 28) {
            revert InvalidTransactionSignature();
        }
        bytes32 hash = keccak256(bytes.concat(prefix, _head(LIST, signed.length), signed));
        signer = ecrecover(hash, uint8(v), bytes32(r), bytes32(s));
        if (s > HALF_ORDER || signer == address(0)) revert InvalidTransactionSignature();
    }

    function _recipient(bytes calldata input) private pure returns (address to, bytes calldata rest) {
        bytes calldata content;
        (content, rest) = _item(input, TEXT);
        if (content.length != 0 && content.length != 20) revert MalformedTransaction();
        to = address(bytes20(content));
    }

    function _number(bytes calldata input) private pure returns (uint256 value, bytes calldata rest) {
        bytes calldata content;
        (content, rest) = _item(input, TEXT);
        value = _value(content);
    }

    /// Splits the first item off the input. It must be a string if `base` is `TEXT`, and a list if it is `LIST`.
    function _item(bytes calldata input, uint256 base)
        private
        pure
        returns (bytes calldata content, bytes calldata rest)
    {
        if (input.length == 0) revert MalformedTransaction();
        uint256 first = uint8(input[0]);
        if ((first >= LIST) != (base == LIST)) revert MalformedTransaction();
        if (first < TEXT) return (input[:1], input[1:]);
        uint256 start = 1;
        uint256 length = first - base;
        if (length > SHORT) {
            start += length - SHORT;
            if (start > input.length) revert MalformedTransaction();
            length = _value(input[1:start]);
            if (length <= SHORT) revert MalformedTransaction();
        }
        if (length > input.length - start) revert MalformedTransaction();
        if (first == TEXT + 1 && uint8(input[1]) < TEXT) revert MalformedTransaction();
        return (input[start:start + length], input[start + length:]);
    }

    /// A big-endian number of at most 32 bytes, without a leading zero.
    function _value(bytes calldata digits) private pure returns (uint256) {
        if (digits.length > 32 || (digits.length != 0 && digits[0] == 0)) revert MalformedTransaction();
        return uint256(bytes32(digits)) >> (256 - 8 * digits.length);
    }

    function _encoded(uint256 number) private pure returns (bytes memory) {
        bytes memory digits = _digits(number);
        return number != 0 && number < TEXT ? digits : bytes.concat(_head(TEXT, digits.length), digits);
    }

    function _head(uint256 base, uint256 length) private pure returns (bytes memory) {
        if (length <= SHORT) return abi.encodePacked(uint8(base + length));
        bytes memory digits = _digits(length);
        return abi.encodePacked(uint8(base + SHORT + digits.length), digits);
    }

    function _digits(uint256 number) private pure returns (bytes memory digits) {
        for (; number != 0; number >>= 8) {
            digits = abi.encodePacked(uint8(number), digits);
        }
    }
}
