// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {LightClient} from "./LightClient.sol";

/// Holds the stakes of a HotShot network's members, and the lists from which the members choose their successors. A
/// stake is only ever paid to the account that paid it in. There is no slashing. See doc/spec/staking.md.
contract StakeTable {
    /// The period or the delay is not from 1 second to 365 days, or the minimum or the floor is out of range.
    error InvalidTerms();
    /// Only the admitter sets limits.
    error NotAdmitter(address admitter);
    /// A stake is a whole number of gwei, from the minimum to `MAX_STAKE`.
    error InvalidAmount(uint256 amountWei);
    /// The caller's unclaimed stakes would exceed its limit; both are in gwei.
    error OverLimit(uint256 total, uint64 limit);
    /// The URL has more than `MAX_URL` bytes.
    error UrlTooLong(uint256 length);
    /// The signatures do not have 194 bytes, or the member's address has not signed this registration.
    error InvalidSignature();
    /// The address has no stake, or it is that of another account.
    error NotOwner(address owner);
    /// The table is full, and the stake is not above the lowest one, in gwei.
    error TableFull(uint64 lowest);
    /// The stake has no seat.
    error NotSeated();
    /// The stake still has a seat.
    error StillSeated();
    /// The list has not been sealed since the seat left it.
    error NotSealed();
    /// The period or the delay ends at this time.
    error TooEarly(uint256 time);
    /// The committee is not that of the light client; both are named by their hashes.
    error WrongCommittee(bytes32 given, bytes32 current);
    /// The light client's committee has the address. From this time on, that no longer matters.
    error StillMember(uint256 until);
    /// The owner's code refused the ether. The claim can be tried again.
    error PaymentFailed();
    /// The provider has not seen the block that the caller asks about.
    error FutureBlock(uint64 until, uint256 head);

    /// The admitter has set an account's limit.
    event Admitted(address indexed owner, uint64 limitGwei);
    /// An address has taken a seat, or its seat has changed.
    event Registered(address indexed member, address indexed owner, bytes32 key, uint64 stakeGwei);
    /// An address has given up its seat, or has been outbid.
    event Left(address indexed member, bool outbid);
    /// The list has been sealed.
    event Sealed(uint256 indexed number);
    /// A stake has been paid back.
    event Claimed(address indexed member, address indexed owner, uint64 stakeGwei);

    /// @param owner zero if the address has no unclaimed stake
    /// @param registration the number of the address's latest one, 0 if none. It outlives a claim, as a nonce.
    /// @param firstSealWithout the number that the first seal without the seat has or will have; 0 while it is seated
    struct Stake {
        address owner;
        uint64 amountGwei;
        uint32 registration;
        uint64 firstSealWithout;
    }

    /// Never changes, so a seal needs only its number.
    /// @param rest owner (20) | key (32) | digest (32) | key's signature (64) | address's proof (65) | URL
    struct Registration {
        address member;
        uint64 amountGwei;
        bytes rest;
    }

    struct Seal {
        uint64 l1Block;
        uint64 time;
        uint32[] seats;
    }

    uint256 public constant MAX_SEATS = 100;
    /// In gwei. A full table then has less than 2^62, the limit of a committee's total stake.
    uint256 public constant MAX_STAKE = 2 ** 55;
    uint256 public constant MAX_URL = 128;
    /// How long after the delay the light client can hold a stake back. Without a limit, a quorum could do so for good.
    uint256 public constant MAX_HOLD = 180 days;

    uint256 private constant MEMBER = 28;
    uint256 private constant SIGNATURE = 65;
    uint256 private constant SIGNATURES = SIGNATURE + 64 + SIGNATURE;
    bytes32 private constant TAG = keccak256("hotshot4j/stake-registration");

    LightClient public immutable lightClient;
    bytes32 private immutable _genesis;
    uint64 private immutable _period;
    uint64 private immutable _minimum;
    uint64 private immutable _floor;
    address private immutable _admitter;
    uint64 private immutable _delay;

    /// The stake of each member's address.
    mapping(address => Stake) public stakes;
    /// The most that an account may have staked, in gwei. An open table ignores it.
    mapping(address => uint64) public limits;
    /// The sum of an account's unclaimed stakes, in gwei. A seat that has left may still be in a committee.
    mapping(address => uint256) public staked;

    uint32 private _registered;
    mapping(uint32 => Registration) private _registrations;
    /// In the order in which they were taken.
    uint32[] private _seats;
    /// Seal number n has index n - 1.
    Seal[] private _seals;

    /// @param period the least time between two seals, in seconds
    /// @param minimum the least stake of a seat, in gwei
    /// @param floor the least total stake with which members approve a change, in gwei; only they use it
    /// @param admitter sets the limits; zero admits anyone
    /// @param claimDelay seconds from a seal until the stakes that it omits are due; also the longest life of a change
    constructor(
        LightClient lightClient_,
        uint64 period,
        uint64 minimum,
        uint64 floor,
        address admitter,
        uint64 claimDelay
    ) {
        if (period == 0 || period > 365 days || claimDelay == 0 || claimDelay > 365 days) revert InvalidTerms();
        if (minimum == 0 || minimum > MAX_STAKE) revert InvalidTerms();
        if (floor == 0 || floor > MAX_SEATS * MAX_STAKE) revert InvalidTerms();
        lightClient = lightClient_;
        _genesis = lightClient_.genesis();
        _period = period;
        _minimum = minimum;
        _floor = floor;
        _admitter = admitter;
        _delay = claimDelay;
    }

    /// Sets the most that an account may have staked. It affects only later calls of `register`.
    function admit(address owner, uint64 limitGwei) external {
        if (msg.sender != _admitter) revert NotAdmitter(_admitter);
        limits[owner] = limitGwei;
        emit Admitted(owner, limitGwei);
    }

    /// Takes a seat with the ether sent along. If the caller already has a stake for the address, the ether is added to
    /// it, and its seat is replaced or taken again.
    /// @param member the address with which the member signs finalized states
    /// @param key its Ed25519 key. Keys are not unique here, because only members can tell who holds one.
    /// @param signatures the address's signature of the digest (65) | the key's (64) | the address's proof (65)
    function register(address member, bytes32 key, bytes calldata url, bytes calldata signatures) external payable {
        if (url.length > MAX_URL) revert UrlTooLong(url.length);
        Stake storage stake = stakes[member];
        if (stake.owner != address(0) && stake.owner != msg.sender) revert NotOwner(stake.owner);
        uint64 amount = _payIn(stake.amountGwei);
        bytes32 digest = _digest(member, key, amount, keccak256(url));
        _requireSigned(digest, member, signatures);

        uint32 number = ++_registered;
        _registrations[number] =
            Registration(member, amount, abi.encodePacked(msg.sender, key, digest, signatures[SIGNATURE:], url));
        if (stake.owner != address(0) && stake.firstSealWithout == 0) {
            _seats[_indexOf(stake.registration)] = number;
        } else {
            if (_seats.length == MAX_SEATS) _outbid(amount);
            _seats.push(number);
        }
        stakes[member] = Stake(msg.sender, amount, number, 0);
        emit Registered(member, msg.sender, key, amount);
    }

    /// Gives up the seat of the caller's stake. The delay starts with the next seal.
    function resign(address member) external {
        Stake storage stake = _own(member);
        if (stake.firstSealWithout != 0) revert NotSeated();
        _remove(_indexOf(stake.registration), false);
    }

    /// Stores the list for the members. Anyone may call this, once per period.
    function seal() external {
        (, uint256 next) = nextSeal();
        if (block.timestamp < next) revert TooEarly(next);
        Seal storage added = _seals.push();
        (added.l1Block, added.time) = (uint64(block.number), uint64(block.timestamp));
        added.seats = _seats;
        emit Sealed(_seals.length);
    }

    /// Pays the caller's stake back.
    /// @param committee that of the light client, see `Certificates`; ignored once `MAX_HOLD` has passed
    function claim(address member, bytes calldata committee) external {
        Stake storage stake = _own(member);
        if (stake.firstSealWithout == 0) revert StillSeated();
        uint256 time = claimableAt(member);
        if (time == 0) revert NotSealed();
        if (block.timestamp < time) revert TooEarly(time);
        if (block.timestamp < time + MAX_HOLD && _isMember(member, committee)) revert StillMember(time + MAX_HOLD);

        // The owner may have code and call back, so the records come first.
        uint64 amount = stake.amountGwei;
        stakes[member] = Stake(address(0), 0, stake.registration, 0);
        staked[msg.sender] -= amount;
        emit Claimed(member, msg.sender, amount);
        (bool accepted,) = msg.sender.call{value: uint256(amount) * 1 gwei}("");
        if (!accepted) revert PaymentFailed();
    }

    /// The hash of the network's genesis, and the constructor's arguments.
    function terms() external view returns (bytes32, LightClient, uint64, uint64, uint64, address, uint64) {
        return (_genesis, lightClient, _period, _minimum, _floor, _admitter, _delay);
    }

    /// The number of the next seal, and its earliest time.
    function nextSeal() public view returns (uint256 number, uint256 time) {
        uint256 count = _seals.length;
        return (count + 1, count == 0 ? 0 : uint256(_seals[count - 1].time) + _period);
    }

    /// When a stake's delay ends; 0 if it has not started.
    function claimableAt(address member) public view returns (uint256) {
        uint256 number = stakes[member].firstSealWithout;
        return number == 0 || number > _seals.length ? 0 : uint256(_seals[number - 1].time) + _delay;
    }

    /// The list that a seal would store now. Each seat is `address (20) | gwei (8)` and the rest of its registration.
    function seats() external view returns (bytes[] memory) {
        return _read(_seats);
    }

    /// The latest seal in the blocks up to `until`, with its seats as in `seats`. The number is 0 if there is none.
    function sealAt(uint64 until)
        external
        view
        returns (uint256 number, uint64 l1Block, uint64 time, bytes[] memory list)
    {
        if (until > block.number) revert FutureBlock(until, block.number);
        for (uint256 high = _seals.length; number < high;) {
            uint256 middle = (number + high) / 2;
            if (_seals[middle].l1Block <= until) number = middle + 1;
            else high = middle;
        }
        if (number != 0) {
            Seal storage found = _seals[number - 1];
            return (number, found.l1Block, found.time, _read(found.seats));
        }
    }

    function _read(uint32[] storage numbers) private view returns (bytes[] memory list) {
        list = new bytes[](numbers.length);
        for (uint256 i = 0; i < list.length; i++) {
            Registration storage seat = _registrations[numbers[i]];
            list[i] = abi.encodePacked(seat.member, seat.amountGwei, seat.rest);
        }
    }

    /// Counts the ether sent along against the caller's limit, and returns the stake that it makes.
    function _payIn(uint256 before) private returns (uint64) {
        uint256 added = msg.value / 1 gwei;
        uint256 amount = before + added;
        if (msg.value % 1 gwei != 0 || amount < _minimum || amount > MAX_STAKE) revert InvalidAmount(msg.value);
        uint256 total = staked[msg.sender] + added;
        if (_admitter != address(0) && total > limits[msg.sender]) revert OverLimit(total, limits[msg.sender]);
        staked[msg.sender] = total;
        return uint64(amount);
    }

    function _digest(address member, bytes32 key, uint64 amount, bytes32 url) private view returns (bytes32) {
        uint32 nonce = stakes[member].registration;
        return keccak256(abi.encode(TAG, block.chainid, address(this), msg.sender, member, key, amount, nonce, url));
    }

    /// The other form of a signature does no harm: the nonce makes a digest usable once.
    function _requireSigned(bytes32 digest, address member, bytes calldata signatures) private pure {
        if (signatures.length != SIGNATURES || member == address(0)) revert InvalidSignature();
        address signer = ecrecover(digest, uint8(signatures[64]), bytes32(signatures[:32]), bytes32(signatures[32:64]));
        if (signer != member) revert InvalidSignature();
    }

    /// Removes the lowest seat; of equal ones, the last.
    function _outbid(uint64 amount) private {
        uint256 index;
        uint64 lowest = type(uint64).max;
        for (uint256 i = 0; i < MAX_SEATS; i++) {
            uint64 other = _registrations[_seats[i]].amountGwei;
            if (other <= lowest) (index, lowest) = (i, other);
        }
        if (amount <= lowest) revert TableFull(lowest);
        _remove(index, true);
    }

    function _remove(uint256 index, bool outbid) private {
        address member = _registrations[_seats[index]].member;
        stakes[member].firstSealWithout = uint64(_seals.length + 1);
        for (uint256 i = index + 1; i < _seats.length; i++) {
            _seats[i - 1] = _seats[i];
        }
        _seats.pop();
        emit Left(member, outbid);
    }

    function _indexOf(uint32 registration) private view returns (uint256 index) {
        while (_seats[index] != registration) index++;
    }

    function _own(address member) private view returns (Stake storage stake) {
        stake = stakes[member];
        if (stake.owner != msg.sender) revert NotOwner(stake.owner);
    }

    function _isMember(address member, bytes calldata committee) private view returns (bool) {
        bytes32 current = lightClient.committee();
        if (keccak256(committee) != current) revert WrongCommittee(keccak256(committee), current);
        for (uint256 offset = 0; offset + MEMBER <= committee.length; offset += MEMBER) {
            if (address(bytes20(committee[offset:offset + 20])) == member) return true;
        }
        return false;
    }
}
