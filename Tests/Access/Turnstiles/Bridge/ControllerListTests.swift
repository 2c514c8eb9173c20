import Foundation
import Kernel
import Support
import Testing

@testable import Access

/// How a list gets into an IronLogic controller.
@Suite struct ControllerListTests {
    let site = BridgeOfTests(BridgeOfTests.device("gate-1", DeviceSettings(make: .ironLogic, keepsList: true)))

    private func loaded(_ cards: ClosedRange<Int>) async throws -> ModelController {
        var controller = ModelController()
        try site.send(version: 1, add: cards)
        try await controller.settle(site.client)
        controller.operations = []
        return controller
    }

    @Test("AX-02: 3,000 cards load in answers below 2 kB, a block in the middle waits one call, and the version is confirmed last")
    func loading() async throws {
        var controller = ModelController(cards: [9999])
        try await controller.settle(site.client)
        expectEqual(controller.cards, [9999], "nothing is cleared before the list is at hand")
        try site.send(version: 1, add: 1...3000)
        var calls = 0
        while case let reply = try await controller.call(site.client), reply.text.contains("_cards") {
            calls += 1
            expect(reply.text.utf8.count <= IronLogicAnswer.mostBytes && reply.object["interval"] as? Int == 1)
            expect(controller.isOnline && site.memory.state.confirmedVersion == 0, "while cards are missing it asks")
            if calls == 20 { try site.send(version: 2, since: 1, remove: [7]) }
            expectEqual(controller.cards.contains(7), calls <= 20)
        }
        try await controller.settle(site.client)
        expect(calls <= 85 && controller.cards == Set(1...3000).subtracting([7]) && !controller.isOnline)
        expectEqual(controller.operations.count { $0 == "clear_cards" }, 1)
        try await eventually("version 2 is confirmed") { site.statuses.contains { $0.list == 2 } }
        #expect(!site.statuses.contains { $0.list == 1 || $0.problem != nil })
    }

    @Test("while all cards are written in another form, the controller asks online")
    func rewriting() async throws {
        var controller = try await loaded(1...100)
        try site.send(version: 2, add: 101...200)
        try await controller.call(site.client)
        #expect(controller.isOnline)
        try await controller.settle(site.client)
        expect(!controller.isOnline && controller.cards == Set(101...200))
    }

    @Test("a three-byte card has flag 32, and a command has no other fields than its own")
    func fields() async throws {
        var controller = try await loaded(1...1)
        try site.send(version: 2, since: 1, add: [0xBC614E, 0xAB72_1582], remove: [1])
        let reply = try await controller.call(site.client)
        let added = #"[{"card":"000000BC614E","flags":32,"tz":255},{"card":"0000AB721582","flags":0,"tz":255}]"#
        let commands = #"{"operation":"del_cards","cards":[{"card":"000000000001"}]},{"operation":"add_cards","cards":\#(added)}"#
        #expect(reply.text.replacing(/"id":\d+,/, with: "").hasSuffix("[\(commands)]}"))
        // The maker's document prints the field with a space.
        controller.confirmations = controller.confirmations.map { $0.replacing("success", with: "success ") }
        try await expect(controller.call(site.client).messages.isEmpty && site.memory.state.confirmedVersion == 2)
    }

    @Test("a whole list changes only what differs, and a card goes after its last day without a word from Access")
    func wholeList() async throws {
        var controller = try await loaded(1...100)
        try site.send(version: 5, add: 2...100)
        try site.send(version: 6, since: 5, add: [200], until: Day("2026-12-01"))
        try await controller.settle(site.client)
        expect(controller.operations == ["del_cards", "add_cards"] && controller.cards.contains(200))
        site.pass(seconds: 16 * 3600)
        try await controller.call(site.client)
        expectEqual(controller.cards, Set(2...100))
    }

    @Test("parts count only when all have come, and changes only on top of a version that is held")
    func parts() {
        var list = ReceivedList(format: CardFormat())
        func part(_ version: Int64, since: Int64? = nil, number: Int = 1, of parts: Int = 1, user: Int) -> GateList {
            GateList(version: version, since: since, part: number, parts: parts, add: [GateList.Entry(card: "AA000\(user)", user: user)])
        }
        let early = list.take(part(3, since: 2, user: 1))
        for twice in [part(5, number: 2, of: 2, user: 2), part(5, number: 2, of: 2, user: 2), part(5, number: 3, of: 2, user: 9)] {
            list.take(twice)
        }
        expect(!early && list.version == 0)
        list.take(part(5, number: 1, of: 2, user: 1))
        let gap = list.take(part(8, since: 7, user: 8))
        let stale = list.take(part(4, since: 3, user: 4))
        let overlapping = list.take(part(6, since: 4, user: 6))
        expect(!gap && stale && overlapping && list.version == 6 && Set(list.entries.map(\.user)) == [1, 2, 6])
    }

    @Test("a controller that was reset gets its cards again; one that was replaced, or long away, is cleared first")
    func reload() async throws {
        var controller = try await loaded(1...50)
        controller.cards = []
        controller.obey(try await site.client.say(#"{"id":1,"operation":"power_on","active":0,"mode":0}"#))
        try await controller.settle(site.client)
        expect(controller.cards == Set(1...50) && !controller.operations.contains("clear_cards"))
        controller = ModelController(cards: [777], serial: 60000)
        try await controller.settle(site.client)
        expectEqual(controller.cards, Set(1...50))
        controller.cards.insert(888)
        site.pass(seconds: 4 * 86_400)
        try await controller.settle(site.client)
        expect(controller.cards == Set(1...50) && site.memory.state.confirmedVersion == 1)
    }

    @Test("a full controller is filled to its last place, reported, left in peace, and tried again later")
    func full() async throws {
        var controller = ModelController(capacity: 50)
        try site.send(version: 1, add: 1...60)
        try await controller.settle(site.client)
        expect(controller.cards.count == 50 && site.memory.state.confirmedVersion == 0 && controller.isOnline)
        try await site.reports(.additionsRefused)
        controller.capacity = 60
        site.pass(seconds: 600)
        try await controller.settle(site.client)
        expect(controller.cards.count == 60 && site.memory.state.confirmedVersion == 1 && site.memory.state.problem == nil)
    }

    @Test("a card that cannot be deleted is reported, holds up no other, and goes by clearing the controller")
    func stuck() async throws {
        var controller = try await loaded(1...10)
        controller.stuck = [3]
        try site.send(version: 2, since: 1, remove: [3, 4])
        try await controller.settle(site.client)
        expect(controller.cards.contains(3) && !controller.cards.contains(4) && site.memory.state.confirmedVersion == 1)
        try await site.reports(.removalsRefused)
        for _ in 0..<4 {
            site.pass(seconds: 60)
            try await controller.settle(site.client)
        }
        expect(controller.cards == Set(1...10).subtracting([3, 4]) && site.memory.state.confirmedVersion == 2)
        expectNil(site.memory.state.problem)
    }

    @Test("answers that keep getting lost are reported, and the controller is no longer hurried")
    func lostAnswers() async throws {
        var controller = try await loaded(1...10)
        try site.send(version: 2, since: 1, remove: [3])
        var intervals: [Int?] = []
        for _ in 0..<3 { intervals.append(try await controller.call(site.client, losingAnswer: true).object["interval"] as? Int) }
        expectEqual(intervals, [1, 1, 10])
        try await site.reports(.noConfirmation)
        try await controller.settle(site.client)
        expect(!controller.cards.contains(3) && site.memory.state.problem == nil)
    }

    @Test("a controller that confirms one call late still gets its list")
    func lateConfirmations() async throws {
        var controller = ModelController(cards: [999])
        var late = [String]()
        try site.send(version: 1, add: 1...100)
        for _ in 0..<20 {
            swap(&controller.confirmations, &late)
            try await controller.call(site.client)
        }
        expect(controller.cards == Set(1...100) && site.memory.state.confirmedVersion == 1)
    }

    @Test("whatever is lost, late or restarted, a confirmed version is what the controller holds", arguments: Seeds.of(0..<8))
    func anyHistory(seed: Int) async throws {
        var random = SeededGenerator(seed: seed)
        var controller = ModelController(cards: [500])
        var late = [String]()
        var wanted = Set(1...50)
        var version = Int64(1)
        try site.send(version: version, add: wanted)
        for _ in 0..<120 {
            if random.chance(20) {
                let touched = Set((0..<3).map { _ in 45 + random.below(10) })
                try site.send(
                    version: version + 1, since: version, add: touched.subtracting(wanted), remove: Array(touched.intersection(wanted)))
                (wanted, version) = (wanted.symmetricDifference(touched), version + 1)
            }
            if random.chance(10) { controller.confirmations = [] }
            if random.chance(15) { swap(&controller.confirmations, &late) }
            if random.chance(10) {
                let state = try JSONDecoder().decode(ControllerState.self, from: JSONEncoder().encode(site.memory.state))
                try site.change { $0.state = state }
            }
            let isLost = random.chance(20)
            try await controller.call(site.client, losingAnswer: isLost)
            if !isLost { #expect(controller.cards.isSubset(of: wanted), "a removal waits for one call only") }
            if site.memory.state.confirmedVersion == version { expectEqual(controller.cards, wanted) }
        }
        try await controller.settle(site.client)
        expect(controller.cards == wanted && site.memory.state.confirmedVersion == version && !controller.isOnline)
    }
}
