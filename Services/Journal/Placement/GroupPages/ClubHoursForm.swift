import Directory
import Foundation
import HTTPTypes
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Sets when and where a club meets each week.
struct ClubHoursForm {
    struct Fields: Inputs {
        let times = Input.line(
            "times", .tr("When it meets"), maximumLength: 400,
            hint: .tr("Like this: Wed 15:00–15:45, Fri 15:00–15:45. Leave it empty when the group meets no more.")
        ).converted(
            .tr("Write it like this: Wed 15:00–15:45, Fri 15:00–15:45."), read: { WeeklyTime.read($0) }, written: { WeeklyTime.typed($0) }
        )
        .or([])
        let room = Input.line("room", .tr("Room"), maximumLength: 80).optional
        let from = Input.holdsFrom
    }

    static let inputs = Fields()
    static let hoursAreElsewhere = Problem(.conflict, "The hours of this group are those of its timetable, course or programme")

    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("group")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        try await database.transaction { [outbox] tx in
            guard let group = try Directory.group(id, in: tx) else { throw Problem.notFound }
            try GroupPurposeForm.refuseIndividual(id, in: tx)
            guard try ClubTimetable.hasOwnHours(group, in: tx) else { throw Self.hoursAreElsewhere }
            let (times, room, from) = try reader.read(inputs.times, inputs.room, inputs.from)
            try StudyGroups.lock(group.schoolID, in: tx)
            try MeetingNumbers.keep(of: id, at: group.schoolID, from: from, in: tx)
            try ClubTimetable.set(times, room: room, of: id, from: from, in: tx)
            let clashes: [String] = try GroupHour.clashes(of: group, from: from, visit, in: tx)
            guard clashes.isEmpty else { throw FieldErrors(inputs.times, clashes.joined(separator: " ")) }
            try AnnounceClubDays(school: group.schoolID).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/groups/{group}", id, query: ["saved": 1]))
    }
}

/// The weekly hours on the page of a club, a course or a group of a programme.
struct GroupHours: Encodable, Sendable, Equatable {
    /// The present hours, then those that begin later.
    let lines: [String]
    /// The fields of ``ClubHoursForm``; empty where the reader cannot change the hours here.
    let fields: [Field]

    init(_ hours: [ClubTimetable.Hours], on day: Day, mayChange: Bool, _ form: FormRenderer) {
        let inputs = ClubHoursForm.inputs
        let visit = form.visit
        let present = hours.filter { day <= $0.until ?? day }
        lines = present.compactMap { hours in
            let since = hours.from > day ? visit.tr("since %@", visit.format.date(hours.from, thisYear: day.year)) : nil
            guard !hours.times.isEmpty else { return since.map { "\(visit.tr("no meetings")) · \($0)" } }
            return [WeeklyTime.text(hours.times, visit), hours.room.map { visit.tr("Room %@", $0) }, since].compactMap(\.self)
                .joined(separator: " · ")
        }
        let last = present.last
        fields =
            mayChange
            ? [
                form.field(inputs.times, last?.times), form.field(inputs.room, last?.room),
                form.field(inputs.from, max(day, last?.from ?? day), id: "from-hours"),
            ] : []
    }
}
