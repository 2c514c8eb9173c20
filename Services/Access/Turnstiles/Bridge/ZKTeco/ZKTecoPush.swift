import Foundation
import Kernel

/// The texts of ZKTeco's attendance PUSH: tabs between fields, a line for each record.
enum ZKTecoPush {
    static let commandsInAnswer = 50
    /// The tables whose uploads are discarded: they hold settings, names, photographs and biometrics, and no passages.
    static let unwantedTables: Set<String> = [
        "OPTIONS", "OPERLOG", "ERRORLOG", "ATTPHOTO", "BIODATA", "BIOPHOTO", "IDCARD", "USERINFO", "USERPIC", "FINGERTMP", "FACE",
    ]

    static let dialect = CommandPlanner.Dialect(
        slot: { user, number in ZKTecoTerminal.pin(ofListUser: user).map { ($0, String(number)) } }, isController: false, commandSize: 0,
        additionSize: 1,
        removalSize: 1)

    /// The answer to a terminal's first call.
    static func options(for device: BridgedDevice, now: Date) -> String {
        let wall = device.zone.day(of: now).daysSince1970 * 1440 + device.zone.timeOfDay(of: now).minutes
        let offset = wall - Int(now.timeIntervalSince1970 / 60)
        // Hours are understood only below twelve, so Kamchatka is told in minutes.
        let zone = offset % 60 == 0 && abs(offset) < 12 * 60 ? offset / 60 : offset
        // No stamp: one that is a time loses records when the clock was wrong, and repeats do no harm.
        return """
            GET OPTION FROM: \(device.settings.serial ?? "")
            ATTLOGStamp=None
            OPERLOGStamp=9999
            ATTPHOTOStamp=None
            ErrorDelay=30
            Delay=\(device.settings.pollSeconds)
            TransTimes=00:00;14:05
            TransInterval=1
            TransFlag=TransData AttLog
            TimeZone=\(zone)
            Realtime=1
            Encrypt=None
            ServerVer=2.2.14

            """
    }

    /// Parses ATTLOG into readings, and counts its records.
    ///
    /// Only user, time and status are taken: later fields are about fingers, faces and temperature.
    static func attendance(_ body: [UInt8], from device: BridgedDevice) -> (translation: Translation, count: Int) {
        var translation = Translation()
        let records = lines(of: body)
        for record in records {
            let fields = record.prefix(100).split(separator: UInt8(ascii: "\t"), omittingEmptySubsequences: false).prefix(3)
                .map { String(decoding: $0, as: UTF8.self) }
            guard fields.count >= 2, let user = Int(fields[0].drop { $0 == " " }), user > 0, let time = WallClock(fields[1]) else {
                translation.unreadable += 1
                continue
            }
            let status = fields.dropFirst(2).first.flatMap { UInt8($0) }
            // The others are the beginning and end of a break, and of overtime.
            let direction: Direction? = [0: .entered, 1: .left, 2: .left, 3: .entered, 4: .entered, 5: .left][status]
            let key = "\(time.text)/\(status.map(String.init) ?? "")/\(user)"
            translation.add(BridgedReading(key: key, at: time.iso, user: user, direction: device.settings.way(direction)), of: time.day)
        }
        return (translation, records.count)
    }

    /// Reads the lines `ID=…&Return=…&CMD=…`, and passes over any other.
    static func returns(_ body: [UInt8]) -> [(id: Int, code: Int)] {
        lines(of: body).prefix(1000).compactMap { line in
            let fields = String(decoding: line.prefix(100), as: UTF8.self).split(separator: "&")
            func number(_ name: String) -> Int? { fields.first { $0.hasPrefix(name) }.flatMap { Int($0.dropFirst(name.count)) } }
            guard let id = number("ID="), let code = number("Return=") else { return nil }
            return (id, code)
        }
    }

    static func outcome(of code: Int, for command: ControllerCommand?) -> ControllerState.Outcome {
        switch (code, command) {
        // −10: there is no such user.
        case (0..., _), (-10, .remove): .done
        case (-1001, _): .full
        default: .failed
        }
    }

    /// Returns the answer to `getrequest`, a line for each command. Users are written without names.
    static func text(of commands: [NumberedCommand]) -> String {
        let lines = commands.flatMap { numbered -> [String] in
            switch numbered.command {
            case .add(let cards): cards.map { "C:\(numbered.id):DATA UPDATE USERINFO PIN=\($0)\tName=\tPri=0\tCard=\($1)\n" }
            case .remove(let pins): pins.map { "C:\(numbered.id):DATA DELETE USERINFO PIN=\($0)\n" }
            case .clear, .setFree, .setOnline: []
            }
        }
        return lines.isEmpty ? "OK" : lines.joined()
    }

    /// How many users a terminal has, from the `INFO` of its call.
    static func userCount(in info: String?) -> Int? {
        info?.split(separator: ",", omittingEmptySubsequences: false).dropFirst().first.flatMap { Int($0) }
    }

    private static func lines(of body: [UInt8]) -> [ArraySlice<UInt8>] {
        body.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
    }
}
