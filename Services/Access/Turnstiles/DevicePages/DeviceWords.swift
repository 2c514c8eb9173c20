import Foundation
import Kernel
import Web

extension Visit {
    func title(of make: DeviceMake) -> String {
        switch make {
        case .own: tr("MQTT or AMQP")
        case .ironLogic: "IronLogic"
        case .sigur: "Sigur"
        case .zkTeco: "ZKTeco"
        case .perco: "PERCo-Web"
        }
    }

    func title(of kind: DeviceMessage.Kind) -> String {
        switch kind {
        case .reading: tr("reading of a card")
        case .status: tr("status of the device")
        case .question: tr("question about a card")
        case .call: tr("call to the bridge")
        case .other: tr("message to a wrong topic")
        }
    }

    /// Returns the text that explains a message's fault, and what the installer can do about it.
    func explanation(of fault: DeviceMessage.Fault) -> String {
        switch fault {
        case .notJSON: tr("This is no JSON. Check its quotes, commas and brackets.")
        case .noReading: tr("The batch «readings» is empty.")
        case .noCard: tr("A reading has neither «card» nor «user».")
        case .noText: tr("A text in it is longer than 200 bytes or has the character 0.")
        case .tooLarge:
            tr("The message is too large and was set aside: the limit is 16 MiB and 100,000 readings. Split such batches.")
                + " " + tr("Ask the server's administrator to replay it, or that day's gate data count as missing.")
        case .tampered: tr("The field «device» names another device.")
        case .wrongFields: tr("A field is missing or of another type. «card» and «id» are texts; «seq», «boot» and «list» are numbers.")
        case .unreadableCard: tr("The number of the card cannot be read. Check in the settings how the device writes cards.")
        case .unknownNotation: tr("The field «form» names no known notation.")
        case .unknownCard:
            tr("Nobody at this school has this card. If somebody does, press «Set by this card».")
        case .unknownUser: tr("Nobody has this user number. Load the list of the terminal's users.")
        case .unreadableTime: tr("The time cannot be read. Write it as 2026-12-01T08:05:11+03:00.")
        case .wrongClock: tr("The device's clock is wrong; the time was put right.")
        case .unknownTime: tr("A reading has no plausible time. It keeps its place in the batch, with an unknown time. Check the clock.")
        case .unreadableReading:
            tr("The readings named here, counted from 0, cannot be read. Any others were taken.")
                + " " + tr("A reading needs «card» or «user». «seq» is a number, «card» and «form» are texts of up to 200 bytes.")
        case .unknownResult: tr("The field «result» is none of passed, refused and abandoned.")
        case .unknownDirection: tr("The field «direction» is neither in nor out, so it does not count.")
        case .wrongTopic: tr("Nobody reads this topic, so the message does not count. A topic ends in reading, status or question.")
        case .noRepeatKey: tr("Send «at», «key», or «boot» with «seq». Without them only the first reading of each card counts.")
        case .reportsProblem: tr("The device reports a problem.")
        case .wrongPassword: tr("The password is wrong.")
        case .wrongAddress: tr("The call came from an address that is not allowed.")
        case .noPassword:
            tr("A device of this make calls without name and password. If it is this one, set it up as «How to connect it» says.")
                + " " + tr("It may also be another school's.")
        case .unknownCaller:
            tr("A device of this make calls under an unknown name or serial number. If it is this one, correct it; case counts.")
                + " " + tr("It may also be another school's.")
        case .accessControlMode:
            tr("The terminal is in access-control mode (A&C PUSH), so its passages are not taken. Set its «Device Type» to T&A PUSH.")
                + " " + tr("Save its log and users first: switching may erase them.")
        case .oldWithoutTime:
            tr("Nothing tells the day of some readings with a reset clock. They are doubtful, or left out if they cannot be of today.")
        }
    }

    /// Returns a message as its device's page shows it. What the bridge has written is said in words.
    func shown(_ message: DeviceMessage, of device: Device) -> DevicePage.Message {
        var body = message.body
        var fault = message.fault.map(explanation)
        switch message.fault {
        case .reportsProblem where device.settings.make != .own:
            if let problem = ReadStatus(Array(body.utf8)).status.problem {
                fault = problem
                body = ""
            }
        case .accessControlMode: body = ""
        case .tooLarge:
            guard let size = body.prefixMatch(of: #/(\d+) (bytes|readings): /#) else { break }
            let count: String = String(size.1)
            fault = (size.2 == "bytes" ? tr("Too many bytes: %@.", count) : tr("Too many readings: %@.", count)) + " " + (fault ?? "")
            body = String(body[size.range.upperBound...])
        case .noPassword, .unknownCaller:
            let parts = body.split(separator: " ").map { part -> String in
                guard part.hasPrefix("…") else { return tr("Its address: %@", String(part)) }
                return tr("The end of its name or serial number: %@", String(part))
            }
            body = parts.joined(separator: "\n")
        default: break
        }
        let time = format.moment(message.receivedAt, now: now)
        let kind: String = message.isBatch ? tr("batch of readings") : title(of: message.kind)
        return DevicePage.Message(time: time, kind: kind, body: body, fault: fault)
    }

    /// Returns what is noted of one batch as one message: each fault once, and the readings that they name before the batch's beginning.
    func shown(_ notes: [DeviceMessage], of device: Device) -> DevicePage.Message {
        let all: [DevicePage.Message] = notes.reversed().map { shown($0, of: device) }
        guard all.count > 1 else { return all[0] }
        var said: Set<String> = [""]
        let faults: [String] = all.compactMap(\.fault).filter { said.insert($0).inserted }
        let places: [String] = all.map { String($0.body.prefix { $0 != "{" }) }.filter { said.insert($0).inserted }
        return DevicePage.Message(
            time: all[0].time, kind: all[0].kind, body: (places + [String(all[0].body.drop { $0 != "{" })]).joined(separator: "\n"),
            fault: faults.isEmpty ? nil : faults.joined(separator: " "))
    }

    func lastHeard(_ health: DeviceHealth?) -> String {
        health?.heardAt.map { tr("last heard %@", format.moment($0, now: now)) } ?? tr("never heard")
    }

    func clock(of device: Device) -> String? {
        guard let ahead = device.clockAheadSeconds else { return nil }
        let seconds = ahead.magnitude
        let span =
            switch seconds {
            case ..<600: tr("%@\u{a0}s", "\(seconds)")
            case ..<3570: tr("%@\u{a0}min", "\((seconds + 30) / 60)")
            case ..<172_800: tr("%@\u{a0}h", "\((seconds + 1800) / 3600)")
            default: tr("%@\u{a0}d", "\((seconds + 43_200) / 86_400)")
            }
        return ahead > 0 ? tr("its clock is %@ ahead", span) : tr("its clock is %@ behind", span)
    }

    /// Returns sentences on a device's allow-list: its version, what is confirmed, and which cards are left out.
    ///
    /// - Parameter holders: of the cards that are named; empty for a viewer who may not see them.
    func sentences(about list: AllowList.State?, holders: [UUID: Reader]) -> [String] {
        guard let list else { return [tr("The list is being made.")] }
        var said = [tr("Cards in the list: %@. Its version: %@.", list.cards, "\(list.version)")]
        if list.isConfirmed, let time = list.confirmedAt {
            said.append(tr("The device holds it; confirmed %@.", format.moment(time, now: now)))
        } else if let held = list.held, held > 0 {
            said.append(tr("The device holds version %@. Until it confirms the new one, a card that was blocked may open.", "\(held)"))
        } else {
            said.append(tr("The device has not confirmed any list yet."))
        }
        func label(_ card: Card) -> String {
            let number = card.written ?? card.number.text
            return holders[card.personID]?.listedName.map { "\(number) (\($0))" } ?? number
        }
        func numbers(_ cards: [Card]) -> String {
            cards.prefix(10).map(label).joined(separator: "; ") + (cards.count > 10 ? " … (\(cards.count))" : "")
        }
        if !list.alike.isEmpty {
            said.append(tr("Left out, because its reader cannot tell them from another card: %@. Replace them.", numbers(list.alike)))
        }
        if !list.tooShort.isEmpty {
            said.append(
                tr("Left out, because only a part of their number is known: %@. Give them anew by the whole one.", numbers(list.tooShort)))
        }
        if !list.doubtful.isEmpty {
            said.append(
                tr("May not open, as only a part of their number is known: %@. Give them anew by the whole one.", numbers(list.doubtful)))
        }
        return said
    }

    /// Returns short tags for the device's problems that need the operator's attention.
    ///
    /// - Parameter others: the devices of its school.
    func warnings(about device: Device, _ health: DeviceHealth?, among others: [Device]) -> [Tag] {
        var tags: [Tag] = []
        if health?.isSilent == true { tags.append(.alarm(tr("is silent"))) }
        if health?.isListBehind == true { tags.append(.alarm(tr("has not confirmed its list"))) }
        if device.settings.keepsList, health?.lacksCards == true { tags.append(.alarm(tr("some cards are left out"))) }
        if device.settings.getsNoCards { tags.append(.wait(tr("gets no cards"))) }
        if let server = device.settings.server,
            !Device.servers(of: device.settings.make, among: others).contains(where: { $0.name == server })
        {
            tags.append(.alarm(tr("its server is out of service")))
        }
        switch health?.fault {
        case nil, .wrongClock: break
        case .unknownTime: tags.append(.wait(tr("its clock is lost")))
        case .reportsProblem: tags.append(.wait(tr("reports a problem")))
        case .wrongPassword, .wrongAddress: tags.append(.wait(tr("is not let in")))
        case .noPassword, .unknownCaller: tags.append(.wait(tr("an unknown device calls the server")))
        case .accessControlMode: tags.append(.alarm(tr("is in the mode A&C PUSH")))
        default: tags.append(.wait(tr("its last message was wrong")))
        }
        return tags
    }

    /// Returns the confirmation dialog for retiring a device, which cannot be undone.
    func retirement(of device: Device) -> Confirmation {
        Confirmation(
            id: "end-\(device.id.text)", button: tr("Take out of service"), heading: tr("Take %@ out of service?", device.ownName),
            sentence: tr("What it sends will be refused. To come back it is registered anew."),
            action: Routes.address("/access/devices/{device}/end", device.id), decision: tr("Take out of service"))
    }
}
