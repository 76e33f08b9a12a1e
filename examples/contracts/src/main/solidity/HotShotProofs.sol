// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {MerklePaths} from "./MerklePaths.sol";

/// Proves on chain what hotshot-light proves in Java, from the same encodings: begin with a state that `LightClient`
/// has taken, show that a leaf is below it, get the leaf's header, and prove transactions against that.
///
/// A function that returns has found the proof right; what is wrong with another one is told by the error. With a
/// DA committee, a state has an empty block in place of one without a valid payload, so never follow a leaf's parent.
library HotShotProofs {
    /// An encoding is cut short or has bytes left over.
    error WrongLength(uint256 given, uint256 expected);
    /// A count, index or position above 2^31 - 1, or a path of more than 63 hashes.
    error TooLarge(uint256 given);
    /// The leaf closes an epoch: it belongs to nobody's chain.
    error ClosingLeaf();
    /// The path does not lead from the leaf to the root of the finalized state.
    error NotBelow();
    /// The leaf has another header.
    error WrongHeader();
    /// The namespace's entry, or a neighbour's, does not lead to the payload commitment.
    error NotInPayload();
    /// These are not all transactions of the namespace, in their order; or it has some, and none were given.
    error WrongTransactions();
    /// The path does not lead from the transaction to the root of its namespace.
    error NotInNamespace();

    uint256 private constant LEAF = 88;
    uint256 private constant HEADER = 116;
    // Of the header of zeros.
    bytes32 private constant CLOSING = 0x1ad8f725fc257bb1feaee779b8b7014ce6b7d241fda70c23a3ebf235b1960471;
    // Of no bytes: the commitment of the empty payload.
    bytes32 private constant EMPTY = 0xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855;

    /// What of a block's header concerns proofs.
    /// @param payloadCommitment what `HotShotProofs` proves transactions against
    /// @param payloadLength in bytes
    /// @param transactionCount of all namespaces
    /// @param timestampMillis milliseconds since 1970
    /// @param stateCommitment the application's commitment to its state
    struct Header {
        bytes32 payloadCommitment;
        uint32 payloadLength;
        uint32 transactionCount;
        uint64 timestampMillis;
        bytes32 stateCommitment;
    }

    /// A namespace's entry in the tree over all namespaces of a payload.
    struct Entry {
        uint64 namespace;
        uint32 count;
        uint32 index;
        bytes32 root;
    }

    /// That a leaf is final because it lies below a finalized state.
    /// @param leaf its encoding, 88 bytes
    /// @param proof encoding of a `BlockProof`
    /// @param blocks of the finalized state
    /// @param until height of the finalized state
    /// @return height of the leaf
    /// @return header commitment of its header, for `headerOf`
    function finalLeaf(bytes calldata leaf, bytes calldata proof, bytes32 blocks, uint64 until)
        internal
        pure
        returns (uint64 height, bytes32 header)
    {
        _requireLength(leaf, LEAF);
        height = uint64(bytes8(leaf[16:24]));
        header = bytes32(leaf[56:88]);
        if (header == CLOSING) revert ClosingLeaf();
        bytes32 hash = sha256(abi.encodePacked(uint8(0), sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf))));
        (bytes calldata path, uint256 end) = _path(proof, 0);
        _requireLength(proof, end);
        if (!MerklePaths.leadsTo(blocks, hash, height, until, path)) revert NotBelow();
    }

    /// The header that a leaf commits to.
    /// @param commitment from a leaf that is known to be final
    /// @param encoded the header's encoding; whatever stands behind its fixed part is checked and not read
    function headerOf(bytes32 commitment, bytes calldata encoded) internal pure returns (Header memory) {
        if (commitment == CLOSING) revert ClosingLeaf();
        if (sha256(abi.encodePacked("hotshot4j/header", uint8(0), encoded)) != commitment) revert WrongHeader();
        if (encoded.length < HEADER) revert WrongLength(encoded.length, HEADER);
        return Header({
            payloadCommitment: bytes32(encoded[0:32]),
            payloadLength: uint32(bytes4(encoded[32:36])),
            transactionCount: uint32(bytes4(encoded[36:40])),
            timestampMillis: uint64(bytes8(encoded[72:80])),
            stateCommitment: bytes32(encoded[80:112])
        });
    }

    /// The application's part of the header that a leaf commits to. The arguments are those of `headerOf`.
    function applicationOf(bytes32 commitment, bytes calldata encoded) internal pure returns (bytes calldata) {
        headerOf(commitment, encoded);
        // The top bit of the length marks the end of an epoch. The next epoch's committee then follows the part.
        uint256 end = HEADER + (uint32(bytes4(encoded[HEADER - 4:HEADER])) & 0x7fffffff);
        _requireAtLeast(encoded, end);
        return encoded[HEADER:end];
    }

    /// That a payload has exactly these transactions in a namespace; none if it is absent.
    /// @param proof encoding of a `NamespaceProof`
    /// @param transactions as HotShot orders them: 8 bytes of namespace, then the content
    /// @return namespace which one the proof is about
    function allOfNamespace(bytes calldata proof, bytes[] calldata transactions, bytes32 payloadCommitment)
        internal
        pure
        returns (uint64 namespace)
    {
        _requireAtLeast(proof, 13);
        namespace = uint64(bytes8(proof[0:8]));
        uint256 namespaces = _count(proof, 8);
        uint256 entries = uint8(proof[12]);
        if (entries > 2) revert TooLarge(entries);
        uint256 end = 13;
        Entry[2] memory found;
        for (uint256 i = 0; i < entries; i++) {
            (found[i], end) = _entry(proof, end, namespaces, payloadCommitment);
        }
        _requireLength(proof, end);
        bool right = transactions.length == 0
            ? _isAbsent(namespace, namespaces, entries, found, payloadCommitment)
            : entries == 1 && _isContent(namespace, found[0], transactions);
        if (!right) revert WrongTransactions();
    }

    /// That a transaction is in a payload.
    /// @param proof encoding of a `TransactionProof`
    /// @param transaction as HotShot orders it: 8 bytes of namespace, then the content
    /// @return namespace it is in
    /// @return position of it among those of the namespace
    function transactionOf(bytes calldata proof, bytes calldata transaction, bytes32 payloadCommitment)
        internal
        pure
        returns (uint64 namespace, uint32 position)
    {
        position = _count(proof, 0);
        (bytes calldata path, uint256 end) = _path(proof, 4);
        uint256 namespaces = _count(proof, end);
        Entry memory entry;
        (entry, end) = _entry(proof, end + 4, namespaces, payloadCommitment);
        _requireLength(proof, end);
        if (!MerklePaths.leadsTo(entry.root, _hash(transaction), position, entry.count, path)) revert NotInNamespace();
        namespace = entry.namespace;
    }

    /// Reads an entry with its place, and follows it to the payload commitment.
    function _entry(bytes calldata proof, uint256 start, uint256 namespaces, bytes32 payloadCommitment)
        private
        pure
        returns (Entry memory entry, uint256 end)
    {
        _requireAtLeast(proof, start + 44);
        bytes calldata encoded = proof[start:start + 44];
        entry.namespace = uint64(bytes8(encoded[0:8]));
        entry.count = _count(encoded, 8);
        entry.root = bytes32(encoded[12:44]);
        entry.index = _count(proof, start + 44);
        bytes calldata path;
        (path, end) = _path(proof, start + 48);
        bytes32 hash = sha256(abi.encodePacked(uint8(0), encoded));
        if (!MerklePaths.leadsTo(payloadCommitment, hash, entry.index, namespaces, path)) revert NotInPayload();
    }

    function _isContent(uint64 namespace, Entry memory entry, bytes[] calldata transactions)
        private
        pure
        returns (bool)
    {
        if (entry.namespace != namespace || entry.count != transactions.length) return false;
        bytes32[] memory hashes = new bytes32[](transactions.length);
        for (uint256 i = 0; i < hashes.length; i++) {
            bytes calldata transaction = transactions[i];
            if (transaction.length < 8 || uint64(bytes8(transaction[0:8])) != namespace) return false;
            hashes[i] = _hash(transaction);
        }
        return MerklePaths.root(hashes) == entry.root;
    }

    /// The neighbours between which it would lie; at either end only the first or last; nothing in the empty payload.
    function _isAbsent(
        uint64 namespace,
        uint256 namespaces,
        uint256 entries,
        Entry[2] memory found,
        bytes32 payloadCommitment
    ) private pure returns (bool) {
        if (entries == 0) return namespaces == 0 && payloadCommitment == EMPTY;
        (Entry memory first, Entry memory second) = (found[0], found[1]);
        if (entries == 2) {
            return first.namespace < namespace && namespace < second.namespace && second.index == first.index + 1;
        }
        return first.namespace < namespace
            ? first.index + 1 == namespaces
            : namespace < first.namespace && first.index == 0;
    }

    /// A transaction's hash is its leaf hash.
    function _hash(bytes calldata transaction) private pure returns (bytes32) {
        return sha256(abi.encodePacked(uint8(0), transaction));
    }

    function _path(bytes calldata proof, uint256 start) private pure returns (bytes calldata path, uint256 end) {
        uint256 length = _count(proof, start);
        if (length > 63) revert TooLarge(length);
        end = start + 4 + 32 * length;
        _requireAtLeast(proof, end);
        path = proof[start + 4:end];
    }

    function _count(bytes calldata encoded, uint256 start) private pure returns (uint32 count) {
        _requireAtLeast(encoded, start + 4);
        count = uint32(bytes4(encoded[start:start + 4]));
        if (count >> 31 != 0) revert TooLarge(count);
    }

    function _requireAtLeast(bytes calldata encoded, uint256 length) private pure {
        if (encoded.length < length) revert WrongLength(encoded.length, length);
    }

    function _requireLength(bytes calldata encoded, uint256 length) private pure {
        if (encoded.length != length) revert WrongLength(encoded.length, length);
    }
}
