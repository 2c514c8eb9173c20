import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which an organisation edits, publishes and withdraws programmes and their groups.
/// Its deputy head and curator use them; sending a form twice is harmless.
struct ProgrammeForms {
    let database: Database
    let outbox: Outbox

    static let programme = ProgrammeInputs()
    static let group = ProgrammeGroupInputs()

    /// Leads back to the page on which the programme is edited.
    private static func saved(_ programme: Programme) -> Answer {
        .seeOther(
            Routes.address("/journal/schools/{school}/programmes/{programme}", programme.organisationID, programme.id, query: ["saved": 1]))
    }

    // MARK: - Programmes

    func make(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        // The same form once more is the same programme, corrected where something else stands in it after Back; another name is another.
        let once = reader.form["once"].flatMap { $0.isEmpty ? nil : $0 }
        let title = reader[Self.programme.title] ?? ""
        let id = once.map { UUID.derived(from: school, "programme \(title) \($0)") } ?? .v7(at: visit.now)
        let written = try Self.read(reader, into: Programme(id: id, organisationID: school), visit)
        try await database.transaction { tx in
            try Organisation.note(school, in: tx)
            var programme = written
            programme.isPublished = try Programme.all([id], in: tx)[id]?.isPublished ?? false
            try programme.save(in: tx)
        }
        return Self.saved(written)
    }

    func change(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        return try await database.transaction { tx -> Answer in
            let programme = try Self.read(reader, into: try Programme.named(visit, in: tx), visit)
            try programme.save(in: tx)
            return Self.saved(programme)
        }
    }

    /// Shows the programme in the families' navigator, or hides it.
    func publish(_ visit: Visit, _ isPublished: Bool) async throws -> Answer {
        return try await database.transaction { tx -> Answer in
            var programme = try Programme.named(visit, in: tx)
            programme.isPublished = isPublished
            try programme.save(in: tx)
            return Self.saved(programme)
        }
    }

    private static func read(_ reader: FormReader, into old: Programme, _ visit: Visit) throws -> Programme {
        let inputs = Self.programme
        var errors = FieldErrors()
        if let from = reader[inputs.fromAge], let until = reader[inputs.untilAge], until < from {
            errors[inputs.untilAge] = visit.tr("The oldest is younger than the youngest.")
        }
        let isPriced = (reader[inputs.price] ?? .zero) != .zero
        switch reader[inputs.payment] {
        case .free where isPriced:
            errors[inputs.price] = visit.tr("It is free of charge: leave the price empty, or choose another payment.")
        case .paid where !isPriced, .certificate where !isPriced: errors[inputs.price] = visit.tr("Write a sum in roubles.")
        default: break
        }
        let hours = reader.read(inputs.hours, noting: &errors)
        let (title, direction, about, from, until, payment, price) = try reader.read(
            inputs.title, inputs.direction, inputs.about, inputs.fromAge, inputs.untilAge, inputs.payment, inputs.price, besides: errors)
        var programme = old
        (programme.title, programme.direction, programme.about, programme.ages) = (title, direction, about, from...until)
        (programme.payment, programme.price) = (payment, price ?? .zero)
        if reader.has(inputs.hours) { programme.hours = hours }
        programme.takesSpecialNeeds = reader[inputs.takesSpecialNeeds] ?? false
        return programme
    }

    // MARK: - Groups

    /// Adds or changes a programme's group.
    /// Its study group, which holds its people and gradebook, is created at once (DO-4).
    func saveGroup(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let isNew = (try? visit.parameter("group")) == nil
        return try await database.transaction { [outbox] tx -> Answer in
            let programme = try Programme.named(visit, in: tx)
            let once = reader.form["once"].flatMap { $0.isEmpty ? nil : $0 }
            let id =
                try isNew
                ? once.map { UUID.derived(from: programme.id, "group \(reader[Self.group.title] ?? "") \($0)") } ?? .v7(at: visit.now)
                : ProgrammeGroup.named(visit, of: programme, in: tx).id
            let group = try Self.read(reader, id, of: programme, visit)
            try StudyGroups.lock(programme.organisationID, in: tx)
            if !isNew { try MeetingNumbers.keep(of: id, at: programme.organisationID, in: tx) }
            try group.save(in: tx)
            let title = "\(programme.title): \(group.title)"
            if try StudyGroups.found(id, .supplementary, title, programme.title, classes: [], school: programme.organisationID, in: tx) {
                try GroupStates.changed([id], in: tx)
            } else {
                try StudyGroups.rename(id, title, in: tx)
            }
            try GroupStates.tell(in: tx, outbox: outbox)
            try AnnounceClubDays(school: programme.organisationID).run(at: visit.now, in: tx, outbox: outbox)
            return Self.saved(programme)
        }
    }

    private static func read(_ reader: FormReader, _ id: UUID, of programme: Programme, _ visit: Visit) throws -> ProgrammeGroup {
        let inputs = Self.group
        var errors = FieldErrors()
        var times: [ProgrammeGroup.Time] = []
        for weekday in 1...7 {
            let from = inputs.from.row(weekday)
            let until = inputs.until.row(weekday)
            let starts = reader.read(from, noting: &errors)
            let ends = reader.read(until, noting: &errors)
            if let starts, let ends, starts < ends {
                times.append(ProgrammeGroup.Time(weekday: weekday, starts: starts, ends: ends))
            } else if starts != nil || ends != nil, errors[from] == nil, errors[until] == nil {
                errors[until] = visit.tr("Write when it begins and when it is over.")
            }
        }
        let (title, period, places) = try reader.read(inputs.title, inputs.period, inputs.places, besides: errors)
        return ProgrammeGroup(
            id: id, programmeID: programme.id, title: title, starts: period.lowerBound, ends: period.upperBound, places: places,
            isOpen: reader[inputs.isOpen] ?? true, times: times)
    }
}
