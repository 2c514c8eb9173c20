import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("The installer's pages", .serialized, .database(AccessService.migrations)) struct DevicePageTests {
    private let school = SchoolWithLibrary()
    private let installerID = UUID.v7()
    private var devices: String { "/access/schools/\(school.school.text)/devices" }

    private func story(_ tell: @escaping @Sendable (Browser) async throws -> Void) async throws {
        try await school.story { [school, person = installerID] client in
            let role = RoleHeld(schoolID: school.school, role: .operatorOfSystem)
            try await school.database.transaction {
                _ = try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: [role], children: []))], in: $0)
            }
            try await tell(school.browser(client, person))
        }
    }

    private func device(_ name: String) async throws -> Device {
        try #require(try await school.database.read { try Device.named([name], in: $0)[name] })
    }

    private func send(_ body: String, as name: String) async throws {
        let message = RawMessage(routingKey: "device.\(name).reading", body: Array(body.utf8), receivedAt: Date())
        try await school.database.transaction { [school] in try WhenReadingArrives.react(to: [message], in: $0, outbox: school.outbox) }
    }

    @Test("a device's page tells where it connects and what was wrong; it is renamed and gets a new password")
    func ownDevice() async throws {
        try await story { [self] installer in
            let made = try await installer.post(devices, ["name": "gate-1", "place": "Двор", "list": "yes"])
            expect(made.status == .created && made.body.contains("mosquitto_pub -h localhost -p 8883") && !made.body.contains("$PASSWORD"))
            let first = try await device("gate-1")
            let path = "/access/devices/\(first.id.text)"
            try await send("<script>", as: "gate-1")
            let page = try await installer.get(path).body
            for text in ["@localhost:5671", "$PASSWORD", "Это не JSON", "&lt;script&gt;", "gate.gate-1"] {
                #expect(page.contains(text), "\(text)")
            }
            for text in ["[[", "{{", #"name="serial""#, #"name="poll""#] { #expect(!page.contains(text), "\(text)") }
            try await expect(installer.get(devices).body.contains("ошибка в последнем сообщении"))

            let form = ["name": "gate-2", "place": "Крыльцо", "notation": "hex", "reversed": "yes", "direction": "entered"]
            try await expectEqual(installer.post(path, form.merging(["name": "Ворота"]) { $1 }).status, .unprocessableContent)
            try await expectEqual(installer.post(path, form).status, .seeOther)
            let renamed = try await device("gate-2")
            expect(renamed.id == first.id && renamed.brokerUser == "device.gate-2" && renamed.passwordHash == first.passwordHash)
            expectEqual(renamed.settings, DeviceSettings(cards: CardFormat(notation: .hex, isReversed: true)))
            // What the broker still held under the former name is not lost.
            try await send(#"{"at":"\#(Date().iso8601)","card":"87D61200"}"#, as: "gate-1")
            try await expectEqual(school.database.rows("select person_id from passage", as: UUID.self), [school.masha])

            let renewed = try await installer.post(path + "/password")
            #expect(renewed.body.contains(/-P\s[a-z2-9]{32}\s/) && renewed.body.contains("Брокер не ответил"))
            try await expect(device("gate-2").passwordHash != first.passwordHash)
            _ = try await installer.post(path + "/end")
            for answer in [
                try await installer.get(path), try await installer.post(path, form), try await installer.post(path + "/password"),
            ] {
                expectEqual(answer.status, .notFound)
            }
        }
    }

    @Test("the page tells of a direction, a clock or a missing key that would spoil passages, and which reading of a batch was wrong")
    func slips() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["name": "gate-1", "place": "Двор"])
            let path = "/access/devices/\(try await device("gate-1").id.text)"
            let card = #""card":"\#(SchoolWithLibrary.card)""#
            let cases = [
                (#"{\#(card),"key":"a","direction":"вход"}"#, "должно быть in или out"),
                (#"{\#(card),"seq":1,"direction":"unknown"}"#, "только первое считывание"),
                (#"{"readings":[{\#(card),"key":"b"},{"card":"FFFFFFFFFF","key":"c"}]}"#, "readings[1] FFFFFFFFFF"),
                (#"{"readings":[{"card":5},{"key":"d"}]}"#, "readings[0].card, readings[1].card: "),
                (#"{\#(card),"at":"\#((Date() + 10_800).iso8601)"}"#, "часы спешат на 3\u{a0}ч"),
                (#"{\#(card),"at":"\#((Date() - 9000 * 86_400).iso8601)"}"#, "часы отстают на 9000\u{a0}дн."),
            ]
            for (body, said) in cases {
                try await expect(!installer.get(path).body.contains(said), "\(said)")
                try await send(body, as: "gate-1")
                try await expect(installer.get(path).body.contains(said), "\(said)")
            }
        }
    }

    @Test("a controller is said not to be let in only until it is heard again") func letIn() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["make": "ironlogic", "name": "gate-1", "place": "Двор"])
            for (age, fault) in [(30.0, DeviceMessage.Fault.wrongPassword), (20, nil), (10, .wrongAddress)]
                as [(Double, DeviceMessage.Fault?)]
            {
                let message = DeviceMessage(
                    device: "gate-1", kind: fault == nil ? .status : .call, receivedAt: Date() - age, body: [], fault: fault)
                try await school.database.transaction { try DeviceMessage.note([message], in: $0) }
                try await expectEqual(installer.get(devices).body.contains("не может войти"), fault != nil)
            }
        }
    }

    @Test("the form offers a controller its list, and one that gets no cards is warned of")
    func noCards() async throws {
        try await story { [self] installer in
            for make in DeviceMake.allCases {
                let page = try await installer.get("\(devices)?make=\(make.rawValue)").body
                expectEqual(page.contains(#"name="list" value="yes" checked"#), [.ironLogic, .zkTeco].contains(make))
            }
            let form = ["make": "ironlogic", "name": "gate-1", "place": "Двор"]
            _ = try await installer.post(devices, form)
            let gate = try await device("gate-1")
            let path = "/access/devices/\(gate.id.text)"
            expectEqual(gate.settings, DeviceSettings(make: .ironLogic))
            try await expect(installer.get(path).body.contains("карты его не открывают"))
            _ = try await installer.post(path, form.merging(["online": "yes"]) { $1 })
            try await expect(!installer.get(path).body.contains("не получает карты"))
        }
    }

    @Test("cards with one short code tag the device, and only who manages cards reads whose they are")
    func alikeCards() async throws {
        try await story { [self] installer in
            let form = ["make": "ironlogic", "name": "gate-1", "place": "Двор", "list": "yes"]
            _ = try await installer.post(devices, form)
            let path = "/access/devices/\(try await device("gate-1").id.text)"
            try await expect(!installer.get(devices).body.contains("не все карты в списке"))
            try await school.database.transaction { [school] tx in
                let number = try CardNumber("0085120647")
                _ = try AssignCard(person: school.pupils[1], number: number, written: "0085120647", kind: .serviceCard)
                    .run(in: tx, outbox: school.outbox)
            }
            _ = try await SchoolWithLists.sent(at: Date(), in: school.database)
            try await expect(installer.get(devices).body.contains("не все карты в списке"))
            let unnamed = try await installer.get(path).body
            #expect(unnamed.contains(SchoolWithLibrary.card) && !unnamed.contains("Белова"))

            let roles = [.operatorOfSystem, .secretary].map { RoleHeld(schoolID: school.school, role: $0) }
            let rights = Told(RightsChanged(personID: installerID, version: 2, roles: roles, children: []))
            try await school.database.transaction { _ = try Directory.apply([rights], in: $0) }
            let named = try await installer.get(path).body
            #expect(named.contains("0001234567 (Белова") && named.contains("0085120647 (Волков"))
        }
    }

    @Test("the bridge's problems and an unknown caller are said in words") func words() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["make": "ironlogic", "name": "gate-1", "place": "Двор"])
            let gate = try await device("gate-1")
            let status = try JSONEncoder().encode(GateStatus(problem: BridgeProblem.oldRecordsWithoutTime(19).text))
            try await school.database.transaction { tx in
                let refused = RefusedCall(reason: .noPassword, address: "10.0.0.7", nameEnding: "001")
                try refused.note(for: [gate], at: Date(), in: tx)
                let problem = DeviceMessage(
                    device: gate.name, kind: .status, receivedAt: Date(), body: status, fault: .reportsProblem)
                try DeviceMessage.note([problem], in: tx)
            }
            let page = try await installer.get("/access/devices/\(gate.id.text)").body
            #expect(page.contains(#"<p class="wrong">Не засчитано записей со сброшенными часами: 19.</p>"#))
            #expect(page.contains("серийного номера: …001") && page.contains("другой школы"))
            #expect(!page.contains("&quot;problem&quot;") && !page.contains("не может войти"))
        }
    }

    @Test("a card of the school that is held to a reader sets its width and order, and nothing else does") func heldCard() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["name": "gate-1", "place": "Двор", "list": "yes"])
            let path = "/access/devices/\(try await device("gate-1").id.text)/reader"
            let early = try await installer.post(path)
            expect(early.status == .unprocessableContent && early.body.contains("Номера карты пока нет"))
            #expect(early.body.contains(#"name="list" value="yes" checked"#))
            try await send(#"{"key":"a","card":"B16B00B5"}"#, as: "gate-1")
            try await expect(installer.post(path).body.contains("ни при каком порядке"))
            try await send(#"{"key":"b","card":"87D612007F"}"#, as: "gate-1")
            try await expectEqual(installer.post(path).status, .seeOther)
            try await expectEqual(device("gate-1").settings, DeviceSettings(cards: CardFormat(bits: 40, isReversed: true), keepsList: true))

            _ = try await installer.post(devices, ["make": "zkteco", "name": "door", "place": "Двор", "serial": "A1"])
            let door = "/access/devices/\(try await device("door").id.text)/reader"
            for wrong in ["", "0", "карта", String(repeating: "9", count: 40)] {
                try await expect(installer.post(door, ["shown": wrong]).body.contains("shown-wrong"))
            }
            try await expectEqual(installer.post(door, ["shown": String(0x87D6_1200)]).status, .seeOther)
            try await expectEqual(device("door").settings.cards, CardFormat(notation: .decimal, bits: 32, isReversed: true))
        }
    }

    @Test("a clock that was reset brings no old reading of a batch to today") func oldBatch() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["name": "gate-1", "place": "Двор"])
            func reading(_ time: String) -> String { #"{"card":"\#(SchoolWithLibrary.card)","at":"\#(time)"}"# }
            let old = [2.0, 3].map { reading((Date() - $0 * 86_400).iso8601) }
            try await send(#"{"readings":[\#(reading("2000-01-01T00:00:09Z")),\#(old[0])]}"#, as: "gate-1")
            try await send(#"{"sentAt":"2000-01-01T00:10:00Z","readings":[\#(old[1])]}"#, as: "gate-1")
            let times = try await school.database.rows("select occurred_at from reading", as: Date.self)
            expect(times.count == 2 && times.allSatisfy { $0 < Date() - 86_400 })
            try await expect(installer.get("/access/devices/\(device("gate-1").id.text)").body.contains("со сброшенными часами"))
        }
    }

    @Test("each make is asked for its own settings, and none can be taken for another device") func makes() async throws {
        try await story { [self] installer in
            for make in DeviceMake.allCases {
                let page = try await installer.get("\(devices)?make=\(make.rawValue)").body
                let fields: [String: DeviceSettings.Key] = ["serial": .serial, "list": .keepsList, "poll": .pollSeconds, "server": .server]
                for (name, setting) in fields { expectEqual(page.contains(#"name="\#(name)""#), make.has(setting), "\(make) \(name)") }
            }
            let terminal = ["make": "zkteco", "serial": "ABC123", "addresses": "192.168.1.40, 10.0.0.0/8"]
            let cases: [(name: String, form: [String: String], wrong: String?)] = [
                ("door", terminal, nil), ("door-2", terminal, "serial"), ("door-3", terminal.filter { $0.key != "serial" }, "serial"),
                ("door-4", ["make": "ironlogic", "addresses": "школа"], "addresses"),
                ("door-5", ["make": "ironlogic", "poll": "1"], "poll"),
                ("porch", ["make": "perco"], "serial"), ("porch", ["make": "perco", "serial": "7"], nil),
                ("hall", ["make": "sigur", "serial": "1"], nil), ("gym", ["make": "sigur", "serial": "2", "server": "hall"], nil),
                ("yard", ["make": "sigur", "serial": "1", "server": "hall"], "serial"),
                ("yard", ["make": "sigur", "serial": "3", "server": "gym"], "server"), ("hall", [:], "name"),
                ("porch-2", ["make": "perco", "serial": "8", "server": "hall"], "server"),
                ("porch-2", ["make": "perco", "serial": "7", "server": "porch"], "serial"),
                ("porch-2", ["make": "perco", "serial": "8", "server": "porch"], nil),
                ("porch-3", ["make": "perco", "serial": "8", "server": "porch"], "serial"),
                ("annex", ["make": "perco", "serial": "8"], nil),
            ]
            for (name, form, wrong) in cases {
                let answer = try await installer.post(devices, form.merging(["name": name, "place": "Вход"]) { $1 })
                expect(wrong.map { answer.body.contains("\($0)-wrong") } ?? (answer.status == .created), "\(name) \(form)")
            }
            let door = try await device("door").settings
            expectEqual(door, DeviceSettings(make: .zkTeco, serial: "ABC123", addresses: ["192.168.1.40", "10.0.0.0/8"]))
            let hall = "/access/devices/\(try await device("hall").id.text)"
            try await expect(installer.get(hall).body.contains("passages"))
            try await expectEqual(installer.post(hall, ["name": "lobby", "place": "Вход", "serial": "1"]).status, .seeOther)
            try await expectEqual(device("gym").settings.server, "lobby")
            let second: String = "/access/devices/\(try await device("porch-2").id.text)"
            let form: [String: String] = ["name": "porch-2", "place": "Крыльцо", "server": "porch", "serial": "7"]
            try await expect(installer.post(second, form).body.contains("У другого турникета этого сервера такой же номер."))
            _ = try await installer.post("/access/devices/\(try await device("porch").id.text)/end")
            try await expectEqual(installer.post(second, form).status, .seeOther)
            try await expect(!installer.get(devices).body.contains("его сервер выведен из работы"))
            _ = try await installer.post(hall + "/end")
            try await expect(installer.get(devices).body.contains("его сервер выведен из работы"))
        }
    }

    @Test("the command gives a bridge's entry under the name that the broker knows") func entry() async throws {
        try await school.open()
        func advice(_ name: String, at place: UUID, _ settings: DeviceSettings) async throws -> String? {
            let new: RegisterDevice = RegisterDevice(school: place, name: name, place: "Вход", direction: nil, settings: settings)
            return try await school.database.transaction { [school] tx in
                try RegisterDeviceCommand.advice(on: new, new.run(in: tx, outbox: school.outbox), in: tx)
            }
        }
        try await expectNil(advice("hall", at: .v7(), DeviceSettings()))
        let first: String = try #require(try await advice("hall", at: school.school, DeviceSettings(make: .perco, serial: "7")))
        expect(first.contains(/\n  hall-[0-9a-f]{6}:\n    make: perco\n    password: "[a-z0-9]{32}"\n/) && !first.contains("--server"))
        let second: String = try #require(try await advice("yard", at: school.school, DeviceSettings(make: .perco, serial: "8")))
        expect(second.contains("another PERCo-Web server than that of hall."))
    }

    @Test("few messages are kept, a fault outlasts signs of life, and their texts go after a day or with a card's holder")
    func keptMessages() async throws {
        try await story { [self] installer in
            _ = try await installer.post(devices, ["name": "gate-1", "place": "Двор"])
            let gate = try await device("gate-1")
            let now = Date()
            let masha = school.masha
            try await school.database.transaction { tx in
                let wrong = DeviceMessage(device: "gate-1", kind: .status, receivedAt: now - 90_000, body: [0, 255], fault: .notJSON)
                try DeviceMessage.note([wrong], in: tx)
                for second in 0..<12 {
                    let body = repeatElement(UInt8(ascii: "7"), count: 5000)
                    try DeviceMessage.note(
                        [DeviceMessage(device: "gate-1", kind: .status, receivedAt: now - Double(second), body: body)], in: tx)
                }
            }
            try await DeviceMessage.sweep(at: now, in: school.database)
            try await school.database.transaction { tx in
                let kept = try DeviceMessage.last(of: gate, in: tx)
                expect(kept.map(\.body.count) == [401, 401, 401, 401, 401, 0] && kept.last?.fault == .notJSON)
                try DeviceMessage.forget(masha, in: tx)
            }
            try await expectEqual(school.database.rows("select body from device_message", as: String.self), Array(repeating: "", count: 6))
        }
    }

    @Test("the broker is where the settings say, or else at the public host with TLS") func addresses() {
        func listener(_ address: String?) -> String {
            let mqtt = DeviceAddresses(publicAddress: "https://cabinet.example:8443", mqtt: address).mqtt
            return "\(mqtt.host) \(mqtt.port) \(mqtt.usesTLS)"
        }
        let expected: [String?: String] = [
            nil: "cabinet.example 8883 true", "mq.school": "mq.school 8883 true", "10.0.0.5:1883": "10.0.0.5 1883 false",
            "mqtts://mq.school:443": "mq.school 443 true", "mqtt://mq.school": "mq.school 1883 false",
        ]
        for (address, meant) in expected { expectEqual(listener(address), meant) }
    }
}
