import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The main page of an extended-day group: who is expected, who is here, and who took each child home (AF-5 to AF-8).
struct DoorPage: Page {
    struct Counts: Encodable, Sendable {
        let expected: Int
        let here: Int
        let gone: Int
        let away: Int
    }

    /// The offer to record with one press what the notes and the gates suggest.
    struct Roll: Encodable, Sendable {
        let button: String
        let came: [String]
        let missing: [String]
    }

    /// The user's own last press.
    struct Last: Encodable, Sendable {
        let text: String
        /// Nil once it is undone.
        let undone: String?
    }

    /// A refused press, with what was typed.
    struct Question: Encodable, Sendable {
        struct Sent: Encodable, Sendable {
            let name: String
            let value: String
        }

        let text: String
        let asksReason: Bool
        let asksName: Bool
        let fields: [Sent]
        let typedName: String
        let typedReason: String
        let typedTime: String

        init(_ refusal: PressAtDoor.Refusal, _ reader: FormReader) {
            let inputs: DoorInputs = PressAtDoor.inputs
            text = refusal.text
            asksReason = refusal.canBeAmended
            asksName = refusal.canBeAmended && reader[inputs.key] == .collected
            fields = [inputs.key.name, inputs.pupil.name, inputs.collector.name, inputs.token.name, inputs.teacher.name]
                .compactMap { name in reader.form[name].map { Sent(name: name, value: $0) } }
            typedName = reader.form[inputs.name.name] ?? ""
            typedReason = reader.form[inputs.reason.name] ?? ""
            typedTime = reader.form[inputs.time.name] ?? ""
        }
    }

    static let template: String = "extended-day/door"
    let title: String
    let section: String = "gradebook"
    let when: String
    let address: String
    let teacher: String
    let token: String
    /// The seconds since the meeting's day began, by which a phone dates the presses that wait; nil on another day.
    let clock: String?
    /// Whether the group does not meet on this day, and nobody has opened its list.
    let isDayOff: Bool
    /// Why nothing can be recorded.
    let obstacle: String?
    /// Since when the turnstiles' data are missing, so that an exit raises no alarm; nil if they are not.
    let gateGap: String?
    let counts: Counts
    let pupils: [DoorRow]
    let alarms: [DoorRow]
    /// Whom nobody has collected by closing time.
    let uncollected: [DoorRow]
    /// Whether they are few enough to stand unfolded above the list.
    let isFewLeft: Bool
    let roll: Roll?
    let last: Last?
    let question: Question?
    /// The day's meetings, where it has several.
    let meetings: LinkRow?
    let days: Pager?
    let links: [LinkRow.Link]

    init(for visit: Visit, _ database: Database, question: Question? = nil) async throws {
        let (choice, list, obstacle, phones, pages) = try await database.read { tx in
            let choice: DoorMeeting.Choice = try DoorMeeting.Choice(visit, in: tx)
            let list: DoorList = try DoorList(choice.meeting, at: visit.now, in: tx)
            let parents: [UUID] = choice.meeting.key.day == visit.today ? list.children.flatMap { $0.list.guardians.map(\.id) } : []
            let pages: StaffLinks = try StaffLinks(visit, pupils: list.children.map(\.record.id), in: tx)
            return (choice, list, DoorForm.obstacle(to: choice, visit), try ListedPhones.of(parents, in: tx), pages)
        }
        let meeting: DoorMeeting = choice.meeting
        let group: UUID = meeting.group.id
        let day: Day = meeting.key.day
        let isLive: Bool = day == visit.today && obstacle == nil
        let isDayOff: Bool = meeting.planned == nil && !list.isWritten && (try? visit.parameter("number")) == nil
        let children: [DoorChild] = isDayOff || meeting.isCancelled ? [] : list.children
        func rows(_ some: [DoorChild]) -> [DoorRow] {
            some.map { child in
                var row: DoorRow = DoorRow(child, of: meeting, isOpen: obstacle == nil, listed: phones, visit)
                row.profile = pages.pupil(child.record.id)
                return row
            }
        }
        func count(_ state: DoorChild.State) -> Int { children.count { $0.state == state } }
        func page(of other: Day) -> String { Routes.address("/journal/groups/{group}/extended-day", group, query: ["day": other]) }

        title = meeting.group.title
        when = [visit.format.longDate(day), meeting.planned?.hours].compactMap(\.self).joined(separator: ", ")
        address = meeting.address
        teacher = visit.viewer.personID.text
        token = UUID.v7(at: visit.now).text
        clock = day == visit.today ? "\(Int(visit.now.timeIntervalSince(visit.zone.start(of: day))))" : nil
        self.isDayOff = isDayOff
        self.obstacle = obstacle
        self.question = question
        gateGap = children.compactMap(\.gateDataMissingSince).min().map { GateCoverage.words(missingSince: $0, visit) }
        counts = Counts(expected: count(.expected), here: count(.here), gone: count(.gone), away: count(.away))
        pupils = rows(children)
        alarms = rows(children.filter { isLive && $0.alarm != nil })
        let isOver: Bool = isLive && meeting.planned.map { $0.time.ends <= visit.zone.timeOfDay(of: visit.now) } == true
        uncollected = rows(children.filter { isOver && $0.isLeft })
        isFewLeft = uncollected.count <= 4
        roll = obstacle == nil ? Self.roll(of: children, at: isLive ? visit.zone.timeOfDay(of: visit.now) : nil, visit) : nil
        last = obstacle == nil ? Self.last(in: list, visit) : nil
        let all: [LinkRow.Link] = choice.ofDay.map { LinkRow.Link($0.planned?.hours ?? "", $0.address, isCurrent: $0.key == meeting.key) }
        meetings = all.count > 1 ? LinkRow(visit.tr("Time"), all) : nil
        let pager: Pager = Pager(
            visit.tr("Day"), visit.format.date(day, thisYear: visit.today.year), before: page(of: day - 1), visit.tr("The day before"),
            after: day < visit.today ? page(of: day + 1) : nil, visit.tr("The day after"))
        days = choice.isOwn ? pager : nil
        let own: [LinkRow.Link] = [
            LinkRow.Link(visit.tr("The month's sheet"), MonthSheet.address(of: group, month: day)),
            LinkRow.Link(visit.tr("The group's gradebook"), Routes.address("/journal/groups/{group}/gradebook", group)),
            LinkRow.Link(visit.tr("Members and hours"), Routes.address("/journal/groups/{group}", group)),
        ]
        let lesson: LinkRow.Link = LinkRow.Link(
            visit.tr("The group's gradebook"), Routes.address("/journal/lessons/{lesson}", meeting.key.lessonID))
        links = choice.isOwn ? Array(own.prefix(meeting.group.isClosed ? 1 : own.count)) : [lesson]
    }

    /// - Parameter now: nil on another day than today.
    private static func roll(of children: [DoorChild], at now: TimeOfDay?, _ visit: Visit) -> Roll? {
        let came: [DoorChild] = children.filter { child in
            guard let now else { return child.state == .expected && (child.lastPassage != nil || !child.isWatched) && child.alarm == nil }
            return child.state == .expected && child.mayBeInside && !child.isAtLessons(at: now) && child.trip?.takeIn(now) != true
        }
        let missing: [DoorChild] = children.filter { $0.state == .away && !$0.isDecided }
        guard !came.isEmpty || !missing.isEmpty else { return nil }
        let parts: [String?] = [
            came.isEmpty ? nil : visit.tr("%@ in the group", came.count),
            missing.isEmpty ? nil : visit.tr("%@ away by a note", missing.count),
        ]
        return Roll(
            button: visit.tr("Record: %@", parts.compactMap(\.self).joined(separator: ", ")), came: came.map(\.record.id.text),
            missing: missing.map(\.record.id.text))
    }

    private static func last(in list: DoorList, _ visit: Visit) -> Last? {
        let own: [DoorPress] = list.presses.filter { $0.teacher == visit.viewer.personID }
        guard let press = own.max(by: { ($0.changedAt, $0.step) < ($1.changedAt, $1.step) }) else { return nil }
        let together: Int = own.count { $0.step == press.step && $0.changedAt == press.changedAt }
        let text: String =
            together > 1
            ? visit.tr("Children recorded: %@", together) : "\(list.child(press.child)?.record.listedName ?? ""): \(press.words(visit))"
        return press.isUndone ? Last(text: visit.tr("The record is undone."), undone: nil) : Last(text: text, undone: press.token.text)
    }
}
