// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

/// Trees and audit paths of RFC 6962, section 2.1.
library MerklePaths {
    /// Whether a leaf hash at an index of a tree of some size has this path to this root. A root says nothing of the
    /// size of its tree: what is proven is where the leaf lies, as far as index and size say so.
    /// @param path siblings from the leaf up, 32 bytes each
    function leadsTo(bytes32 expected, bytes32 leaf, uint256 index, uint256 size, bytes calldata path)
        internal
        pure
        returns (bool)
    {
        if (index >= size) return false;
        bytes32 hash = leaf;
        uint256 last = size - 1;
        for (uint256 start = 0; start < path.length; start += 32) {
            if (last == 0) return false;
            bytes32 sibling = bytes32(path[start:start + 32]);
            if (index & 1 == 1 || index == last) {
                hash = node(sibling, hash);
                // An odd last node is carried up unchanged, until it is somebody's right child.
                while (index & 1 == 0 && index != 0) {
                    (index, last) = (index >> 1, last >> 1);
                }
            } else {
                hash = node(hash, sibling);
            }
            (index, last) = (index >> 1, last >> 1);
        }
        return last == 0 && hash == expected;
    }

    /// Root over leaf hashes, at least one. They are overwritten.
    function root(bytes32[] memory hashes) internal pure returns (bytes32) {
        // Pairing neighbours level by level and carrying an odd last one up gives the root of the recursive definition.
        for (uint256 count = hashes.length; count > 1; count = (count + 1) / 2) {
            for (uint256 i = 0; i + 1 < count; i += 2) {
                hashes[i / 2] = node(hashes[i], hashes[i + 1]);
            }
            if (count & 1 == 1) hashes[count / 2] = hashes[count - 1];
        }
        return hashes[0];
    }

    /// The node above two.
    function node(bytes32 left, bytes32 right) internal pure returns (bytes32) {
        return sha256(abi.encodePacked(uint8(1), left, right));
    }
}
