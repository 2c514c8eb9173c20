import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who came out and who was not ticked, for keeping and printing. While the roll call is running, it takes ticks without scripts.
struct RollCallResultPage: Page {
    struct Somebody: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let note: String
    }

    struct Group: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let count: Int
        let people: [Somebody]
    }

    static let template = "roll-call/result"
    let title: String
    let section = "roll-call"
    let school: String
    /// The roll call's start and state: «20 ноября, 10:05, завершена в 10:20».
    let when: String
    let begunBy: String?
    let summary: String
    /// The gates had nobody inside at the start, so the list of the missing proves nothing.
    let isUnknown: Bool
    /// Whether lessons stood in for a working gate, so that people without lessons may be missing too.
    let isByLessons: Bool
    /// Whether only the viewer's own pupils are named, as the roll call is over; `summary` counts everybody.
    let isPartial: Bool
    let missing: [Group]
    /// Whether the classes start collapsed: the roll call is over and more people are missing than a class has.
    let isFolded: Bool
    let out: [Group]
    /// The URL that ticks are posted to; nil once the roll call is over.
    let ticks: String?
    let other: Field
    let end: Confirmation?
    let earlier: String
}

extension RollCallResultPage {
    private static let maximumUnfolded = 30

    private struct Read: Sendable {
        let school: SchoolRecord
        let call: RollCall
        let roll: Roll
        let sight: RollSight
        let ticks: [RollCallTick]
        let staff: [UUID: PersonRecord]
        let mayEnd: Bool
        let wasEmpty: Bool
        let isByLessons: Bool
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let read = try await database.read { try Self.read(for: visit, in: $0) }
        let call = read.call
        let format = Format(visit.language, zone: read.school.zone)
        let ticked = Dictionary(read.ticks.map { ($0.person, $0) }, uniquingKeysWith: { first, _ in first })
        func group(_ id: String, _ name: String, _ people: [Somebody]) -> Group? {
            people.isEmpty ? nil : Group(id: id, name: name, count: people.count, people: people)
        }
        func note(of tick: RollCallTick) -> String {
            let by = tick.tickedBy.flatMap { read.staff[$0] }.map { visit.tr("tick: %@", $0.name.initials) }
            let late = tick.receivedAt > call.overAt ? visit.tr("arrived after the end") : nil
            return [by, late].compactMap(\.self).joined(separator: ", ")
        }
        func isMissing(_ person: Roll.Somebody) -> Bool { person.isExpected(at: call) && ticked[person.id] == nil }
        missing = read.roll.groups.compactMap { one in
            let people = one.people.filter { isMissing($0) && read.sight.includes($0.id) }.map { person in
                let exit: Date? = person.wasInside(at: call) && !person.isExitUntimed ? person.leftAt : nil
                let note: String? = exit.map { visit.tr("went out at %@", format.time($0)) } ?? person.reason(for: visit, read.school.zone)
                return Somebody(id: person.id.text, name: person.name, note: note ?? "")
            }
            return group(one.id, one.name, people)
        }
        let listed = read.roll.groups.map { one in
            group(
                one.id, one.name,
                one.people.filter { read.sight.includes($0.id) }.compactMap { person in
                    ticked[person.id].map { Somebody(id: person.id.text, name: person.name, note: note(of: $0)) }
                })
        }
        let typed = read.ticks.compactMap { tick in tick.typedName.map { Somebody(id: tick.person.text, name: $0, note: note(of: tick)) } }
        isPartial = read.sight != .everybody
        out = (listed + [group("typed", visit.tr("Not on the list"), isPartial ? [] : typed)]).compactMap(\.self)
        title = visit.tr("Result of the roll call")
        school = [read.school.name, read.school.nameOfBuilding(call.building)].compactMap(\.self).joined(separator: ", ")
        isByLessons = read.isByLessons
        when = "\(call.began(format, now: visit.now)), \(call.state(for: visit, format))"
        begunBy = call.whoBegan(among: read.staff, for: visit)
        let all = read.roll.groups.flatMap(\.people)
        summary = visit.tr("Not ticked: %@. Came out: %@.", all.count(where: isMissing), all.count { ticked[$0.id] != nil } + typed.count)
        isUnknown =
            read.wasEmpty
            || !read.roll.groups.contains { $0.id != "visitors" && $0.people.contains { $0.isDue(at: call) } }
        let isRunning = call.isRunning(at: visit.now)
        isFolded = !isRunning && missing.flatMap(\.people).count > Self.maximumUnfolded
        ticks = isRunning ? Routes.address("/access/roll-calls/{call}/ticks", call.id) : nil
        other = try await FormRenderer(for: visit, errors: errors).field(RollCallForms.ticks.name)
        let question = Confirmation(
            id: "end", button: visit.tr("End the roll call"),
            heading: call.building == nil
                ? visit.tr("End the roll call for the whole school?") : visit.tr("End the roll call for this building?"),
            sentence: visit.tr("Ticks that still wait on telephones are added to the result when they arrive."),
            action: Routes.address("/access/roll-calls/{call}/end", call.id), decision: visit.tr("Yes, end it"))
        end = isRunning && read.mayEnd ? question : nil
        earlier = Routes.address("/access/roll-calls", query: ["school": read.school.id])
    }

    private static func read(for visit: Visit, in tx: borrowing Transaction) throws -> Read {
        let own = try Directory.workplaces(of: visit.viewer, .callRoll, in: tx)
        guard let (id, call) = try RollCall.find(try visit.uuid("call"), at: own, in: tx), let school = try Directory.school(id, in: tx)
        else { throw Problem.notFound }
        visit.shows(school: id)
        let ticks = try call.ticks(at: id, in: tx)
        let named = Set(ticks.filter { $0.typedName == nil }.map(\.person))
        let byLessons: [UUID: ExpectedByLessons.Entry] = try call.expected(at: id, in: tx)
        return Read(
            school: school, call: call,
            roll: try Roll(
                of: school, building: call.building, byLessons: byLessons, sighted: call.sighted(at: school, now: visit.now, in: tx),
                call: call, ticked: named, for: visit, in: tx),
            sight: try RollSight(
                of: visit.viewer, at: id, on: school.zone.day(of: visit.now), isAlarm: call.isRunning(at: visit.now), in: tx),
            ticks: ticks,
            staff: try Directory.people(Array(Set(ticks.compactMap(\.tickedBy) + call.begunBy)), in: tx),
            mayEnd: try Directory.workplaces(of: visit.viewer, .endRollCall, in: tx).contains(id),
            wasEmpty: try byLessons.isEmpty && Roll.wasEmpty(at: call, of: school, in: tx),
            isByLessons: byLessons.values.contains { $0.reason != .noCard })
    }
}
