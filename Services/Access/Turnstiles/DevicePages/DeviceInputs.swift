import Directory
import Events
import Foundation
import Kernel
import Web

/// The fields of a device, for registering it and for changing it. A make shows and reads only the settings that it has.
struct DeviceInputs: Inputs {
    /// The values of a submitted device form.
    struct Described: Sendable {
        let name: String
        let place: String
        let direction: Direction?
        let settings: DeviceSettings
        /// Nil if the form names none.
        let building: UUID?
    }

    /// The fields as a page draws them.
    struct Shown: Encodable, Sendable, Equatable {
        struct Tick: Encodable, Sendable, Equatable {
            let name: String
            let label: String
            let isTicked: Bool
        }

        let fields: [Field]
        let ticks: [Tick]
        /// The fields of settings that seldom change, shown collapsed.
        let rareFields: [Field]
        let rareTicks: [Tick]
        /// Whether the collapsed section is opened because one of its fields has an error.
        let isUnfolded: Bool
    }

    let make = Input.choice("make", .tr("Make"), of: DeviceMake.allCases).or(.own)
    let name = Input.line("name", .tr("Name"), maximumLength: 41, hint: .tr("In small Latin letters: gate-1"))
        .explained(.tr("Small Latin letters, digits and hyphens, from 2 to 41.")).assisted(autocomplete: "off")
    let place = Input.line("place", .tr("Place"), maximumLength: 1000).ifEmpty(.tr("Say where it stands."))
    let building: Input<UUID?> = Input.identifier("building", .tr("Building")).optional
    let direction = Input.choice("direction", .tr("Way through it"), of: [Direction.entered, .left]).optional
    let serial = Input.line("serial", .tr("Serial number"), maximumLength: 40).optional
    let server = Input.line("server", .tr("The Sigur server signs in"), maximumLength: 41).optional
    let addresses = Input.line(
        "addresses", .tr("Allowed addresses"), maximumLength: 1000,
        hint: .tr("From which it calls: 203.0.113.7, 192.168.1.0/24. With commas between them.")
    ).or("")
    let notation = Input.choice("notation", .tr("How it writes cards"), of: CardNumber.Notation.allCases).optional
    let bits = Input.choice("bits", .tr("How many bits its reader sees"), among: CardFormat.widths.map { ("\($0)", $0, nil) }).optional
    let poll = Input.whole("poll", .tr("Seconds between its calls"), in: DeviceSettings.pollRange).or(DeviceSettings().pollSeconds)
    let list = Input.tick("list")
    let ownList = Input.tick("own-list")
    let online = Input.tick("online")
    let signsOfLife = Input.tick("signs-of-life")
    let passageSensor = Input.tick("passage-sensor")
    let reversed = Input.tick("reversed")
    let swapDirections = Input.tick("swap-directions")
    let localTime = Input.tick("local-time")

    /// All fields but the make, which a registered device keeps.
    var changeable: any Inputs {
        let ticks: any Inputs = list.and(ownList, online, signsOfLife, passageSensor, reversed, swapDirections, localTime)
        return name.and(place, building, direction, serial, server, addresses, notation, bits, poll, ticks)
    }

    /// Reads a submitted form for a device of this make; throws `FieldErrors`.
    func read(_ sent: FormReader, of make: DeviceMake) throws -> Described {
        let (name, place, notation, bits, poll) = try sent.read(name, place, notation, bits, poll)
        let (serial, server, addresses, building) = try sent.read(serial, server, addresses, building)
        func isTicked(_ tick: Input<Bool>, _ setting: DeviceSettings.Key) -> Bool { make.has(setting) && sent[tick] == true }
        let cards = CardFormat(
            notation: sent.has(self.notation) ? notation : make.usualCards.notation,
            bits: sent.has(self.bits) ? bits : make.usualCards.bits,
            isReversed: isTicked(reversed, .cards))
        var settings = DeviceSettings(
            make: make, cards: cards, keepsList: isTicked(list, .keepsList), asksOnline: isTicked(online, .asksOnline),
            hasPassageSensor: isTicked(passageSensor, .hasPassageSensor), swapsDirections: isTicked(swapDirections, .swapsDirections),
            sendsSignsOfLife: isTicked(signsOfLife, .sendsSignsOfLife), sendsLocalTime: isTicked(localTime, .sendsLocalTime))
        settings.hasOwnList = isTicked(ownList, .hasOwnList)
        if make.has(.serial) { settings.serial = serial }
        if make.has(.server) { settings.server = server }
        if make.has(.addresses) { settings.addresses = addresses.split { $0.isWhitespace || ",;".contains($0) }.map(String.init) }
        if make.has(.pollSeconds) { settings.pollSeconds = poll }
        return Described(name: name, place: place, direction: sent[direction], settings: settings, building: building)
    }

    /// Converts a refusal of a device's name, place or settings into `FieldErrors`; returns other errors unchanged.
    func explained(_ error: any Error, _ visit: Visit) -> any Error {
        if let refused = error as? DeviceSettings.Refused {
            let fields: [DeviceSettings.Key: String] = [.serial: serial.name, .server: server.name, .addresses: addresses.name]
            return FieldErrors([fields[refused.setting] ?? notation.name: visit.tr(refused.english)])
        }
        switch error as? RegisterDevice.Refused {
        case .unfitName: return FieldErrors(name, visit.tr("Small Latin letters, digits and hyphens, from 2 to 41."))
        case .nameTaken: return FieldErrors(name, visit.tr("Another device has this name."))
        case .noPlace: return FieldErrors(place, visit.tr("Say where it stands."))
        case .noSuchBuilding: return FieldErrors(building, visit.tr("The school has no such building."))
        case nil: return error
        }
    }

    /// Renders the form's fields for a device of this make.
    ///
    /// - Parameters:
    ///   - device: nil for a new one.
    ///   - others: the devices of its school.
    func shown(_ device: Device?, of make: DeviceMake, among others: [Device], at school: SchoolRecord?, in form: FormRenderer) -> Shown {
        let visit = form.visit
        let settings = device?.settings ?? DeviceSettings(make: make, keepsList: DeviceSettings(make: make).getsNoCards)
        let renaming = device == nil ? nil : visit.tr("After a change of its name the device must be set up anew; its password stays.")
        let ways: [(Direction?, String)] = [(.entered, visit.tr("in only")), (.left, visit.tr("out only"))]
        var fields = [
            form.field(name, device?.ownName, hint: renaming), form.field(place, device?.place),
            form.field(direction, device?.direction, among: ways, blank: visit.tr("both ways")),
        ]
        if let school, !school.buildings.isEmpty || form.errors[building] != nil {
            let choices: [(UUID?, String)] =
                school.buildings.isEmpty ? [(school.id, school.name)] : school.buildings.map { ($0.id, $0.name) }
            fields.insert(form.field(building, school.buildingID(named: device?.buildingID), among: choices), at: 2)
        }
        let serialLabels: [DeviceMake: String] = [.sigur: visit.tr("Access point"), .perco: visit.tr("Device number in PERCo-Web")]
        if make.has(.serial) { fields.append(form.field(serial, settings.serial, label: serialLabels[make])) }
        let servers: [Device] = Device.servers(of: make, among: others).filter { $0.id != device?.id }
        if make == .perco {
            // A school seldom has two servers, so a new device joins the first.
            let chosen: String? = device == nil ? servers.first?.name : settings.server
            let choices: [(String?, String)] = servers.map { ($0.name, visit.tr("the same as that of %@", $0.ownName)) }
            let hint: String = visit.tr("The turnstiles of one server share their card tasks.")
            fields.append(
                form.field(server, chosen, among: choices, blank: visit.tr("its own"), label: visit.tr("PERCo-Web server"), hint: hint))
        } else if make.has(.server) {
            let choices: [(String?, String)] = servers.map { ($0.name, visit.tr("as the device %@", $0.ownName)) }
            fields.append(form.field(server, settings.server, among: choices, blank: visit.tr("as this device")))
        }
        if make.has(.addresses) { fields.append(form.field(addresses, settings.addresses.joined(separator: ", "))) }
        let notations: [(CardNumber.Notation?, String)] = CardNumber.Notation.allCases.map { ($0, visit.tr($0.english)) }
        let widths: [(Int?, String)] = CardFormat.widths.map { ($0, "\($0)") }
        let wiegand = make == .ironLogic ? visit.tr("A controller that reports the Wiegand mode sets 24 by itself.") : nil
        var rare = [
            form.field(notation, settings.cards.notation, among: notations, blank: visit.tr("tell by each number")),
            form.field(bits, settings.cards.bits, among: widths, blank: visit.tr("tell by each number"), hint: wiegand),
        ]
        if make.has(.pollSeconds) { rare.append(form.field(poll, settings.pollSeconds)) }
        func tick(_ input: Input<Bool>, _ setting: DeviceSettings.Key, _ isOn: Bool, _ label: String) -> [Shown.Tick] {
            make.has(setting) ? [Shown.Tick(name: input.name, label: label, isTicked: form.reader.map { $0[input] == true } ?? isOn)] : []
        }
        var keeping = visit.tr("It keeps the list of cards that open")
        if make == .ironLogic, device?.settings.keepsList != true {
            keeping += " " + visit.tr("(the cards that it has now are erased)")
        }
        let ticks = [
            tick(list, .keepsList, settings.keepsList, keeping),
            tick(online, .asksOnline, settings.asksOnline, visit.tr("It asks the server at every card")),
            tick(ownList, .hasOwnList, settings.hasOwnList, visit.tr("It opens by a list that is kept in another system")),
            tick(signsOfLife, .sendsSignsOfLife, settings.sendsSignsOfLife, visit.tr("It sends its status at least every five minutes")),
            tick(passageSensor, .hasPassageSensor, settings.hasPassageSensor, visit.tr("It has a passage sensor")),
        ]
        let rareTicks = [
            tick(reversed, .cards, settings.cards.isReversed, visit.tr("It writes the lowest byte of a card first")),
            tick(swapDirections, .swapsDirections, settings.swapsDirections, visit.tr("It confuses in and out")),
            tick(localTime, .sendsLocalTime, settings.sendsLocalTime, visit.tr("It sends local time instead of UTC")),
        ]
        return Shown(
            fields: fields, ticks: ticks.flatMap(\.self), rareFields: rare, rareTicks: rareTicks.flatMap(\.self),
            isUnfolded: [notation.name, bits.name, poll.name].contains { form.errors[$0] != nil })
    }
}
