import Foundation
import Kernel

/// Which protocol a device speaks.
enum DeviceMake: String, Codable, Sendable, CaseIterable {
    /// Our JSON, over MQTT or AMQP. The others speak HTTP with the bridge.
    case own
    case ironLogic = "ironlogic"
    case sigur
    case zkTeco = "zkteco"
    /// A turnstile of a PERCo-Web server, which a standalone bridge polls.
    case perco

    /// The make's default card format.
    var usualCards: CardFormat {
        switch self {
        case .own: CardFormat()
        case .ironLogic: CardFormat(notation: .hex12)
        case .sigur: CardFormat(notation: .hex)
        case .zkTeco: CardFormat(notation: .decimal, bits: 32)
        case .perco: CardFormat(notation: .decimal)
        }
    }

    /// Whether the make can compare only the low three bytes of a card in its list.
    var takesShortCodes: Bool { self == .ironLogic }

    /// Whether the make has a setting.
    func has(_ setting: DeviceSettings.Key) -> Bool {
        switch setting {
        case .make, .cards: true
        case .keepsList: self != .sigur && self != .perco
        case .asksOnline: self != .zkTeco && self != .perco
        case .serial: self == .sigur || self == .zkTeco || self == .perco
        case .server: self == .sigur || self == .perco
        case .sendsLocalTime: self == .sigur
        case .addresses: self != .own && self != .perco
        case .swapsDirections: self != .own
        case .hasPassageSensor: self == .ironLogic
        case .pollSeconds: self == .ironLogic || self == .zkTeco
        case .sendsSignsOfLife, .hasOwnList: self == .own
        }
    }
}

/// The settings that an installer gives a device.
struct DeviceSettings: Codable, Sendable, Equatable {
    enum CodingKeys: String, CodingKey, CaseIterable {
        case make, cards, keepsList, asksOnline, serial, server, addresses, hasPassageSensor, swapsDirections, pollSeconds, sendsSignsOfLife
        case sendsLocalTime, hasOwnList
    }
    typealias Key = CodingKeys

    /// The allowed seconds between polls; ZKTeco accepts no others.
    static let pollRange = 2...60

    var make: DeviceMake
    var cards: CardFormat
    /// Whether the device is sent an allow-list.
    var keepsList: Bool
    /// Whether a device of our own protocol opens by a list that somebody keeps outside Zvonok. Without that it may be a mere reader.
    var hasOwnList: Bool = false
    /// Whether the device asks the server at every card.
    var asksOnline: Bool
    /// ZKTeco's serial number, the number of a Sigur access point, or PERCo-Web's `device_id`.
    var serial: String?
    /// For Sigur: the device of the same school with whose name and password the server signs in; nil for that device itself.
    /// For PERCo-Web: the first device of the same server, whose list of cards this one shares.
    var server: String?
    /// The IP addresses and networks from which it may call the bridge.
    var addresses: [String]
    /// Whether the device can tell a passage from a mere opening.
    var hasPassageSensor: Bool
    /// Whether the device reports entries as exits, and exits as entries.
    var swapsDirections: Bool
    /// The pause between its calls to the bridge.
    var pollSeconds: Int
    /// Whether a device of our own protocol sends its status at least every five minutes.
    var sendsSignsOfLife: Bool
    /// For Sigur: whether its Unix times count the school's local time as if it were UTC.
    var sendsLocalTime: Bool

    init(
        make: DeviceMake = .own, cards: CardFormat? = nil, keepsList: Bool = false, asksOnline: Bool = false, serial: String? = nil,
        server: String? = nil, addresses: [String] = [], hasPassageSensor: Bool = false, swapsDirections: Bool = false,
        pollSeconds: Int = 10, sendsSignsOfLife: Bool = false, sendsLocalTime: Bool = false
    ) {
        self.make = make
        self.cards = cards ?? make.usualCards
        self.keepsList = keepsList
        self.asksOnline = asksOnline
        self.serial = serial
        self.server = server
        self.addresses = addresses
        self.hasPassageSensor = hasPassageSensor
        self.swapsDirections = swapsDirections
        self.pollSeconds = pollSeconds
        self.sendsSignsOfLife = sendsSignsOfLife
        self.sendsLocalTime = sendsLocalTime
    }

    /// A setting that is not stored has its default.
    init(from decoder: any Decoder) throws {
        let stored = try decoder.container(keyedBy: CodingKeys.self)
        self.init(make: try stored.decodeIfPresent(DeviceMake.self, forKey: .make) ?? .own)
        func take<Value: Decodable>(_ key: Key, _ value: inout Value) throws {
            if let found = try stored.decodeIfPresent(Value.self, forKey: key) { value = found }
        }
        try take(.cards, &cards)
        try take(.keepsList, &keepsList)
        try take(.hasOwnList, &hasOwnList)
        try take(.asksOnline, &asksOnline)
        try take(.serial, &serial)
        try take(.server, &server)
        try take(.addresses, &addresses)
        try take(.hasPassageSensor, &hasPassageSensor)
        try take(.swapsDirections, &swapsDirections)
        try take(.pollSeconds, &pollSeconds)
        try take(.sendsSignsOfLife, &sendsSignsOfLife)
        try take(.sendsLocalTime, &sendsLocalTime)
    }

    /// Returns the real direction for the one that the hardware reports, applying `swapsDirections`.
    func way(_ told: Direction?) -> Direction? { swapsDirections ? told?.opposite : told }

    /// Whether the device polls, is polled or sends heartbeats at night and on holidays too.
    var isAlwaysHeard: Bool { make.has(.pollSeconds) || make == .perco || sendsSignsOfLife }

    /// Whether the device is a controller that could be told the school's cards, and neither keeps the list nor asks.
    var getsNoCards: Bool { make != .own && make.has(.keepsList) && !keepsList && !asksOnline }

    /// Whether the device decides by a list that Zvonok does not load, so that the guard has to change cards there (GA-7).
    var decidesByOwnList: Bool { (make != .own || hasOwnList) && !keepsList && !asksOnline }

    /// The settings that differ from the defaults although the make does not have them.
    var foreign: [Key] {
        let usual = DeviceSettings(make: make)
        let changed: [(Key, Bool)] = [
            (.hasOwnList, hasOwnList),
            (.keepsList, keepsList), (.asksOnline, asksOnline), (.serial, serial != nil), (.server, server != nil),
            (.addresses, !addresses.isEmpty), (.hasPassageSensor, hasPassageSensor), (.swapsDirections, swapsDirections),
            (.pollSeconds, pollSeconds != usual.pollSeconds), (.sendsSignsOfLife, sendsSignsOfLife), (.sendsLocalTime, sendsLocalTime),
        ]
        return changed.filter { $0.1 && !make.has($0.0) }.map(\.0)
    }
}
