import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers that create, edit and cancel events.
struct HoldEvent: Sendable {
    struct Fields: Inputs {
        let headline = Input.headline(.tr("What it is"))
        let day = Input.day("day", .tr("Day")).explained(HoldEvent.dayError)
        let begins = Input.time("begins", .tr("Begins at"))
        let ends = Input.time("ends", .tr("Ends at"))
        let place = Input.line("place", .tr("Place"), maximumLength: 160, hint: .tr("Address or room, so that a stranger finds it."))
            .ifEmpty(.tr("Write where it is."))
        let people = Input.line(
            "people", .tr("Who it is for"), maximumLength: 160, hint: .tr("For example: grades 5 to 9 and their parents.")
        ).ifEmpty(.tr("Write whom it is for."))
        let text = Input.body(.tr("Good to know")).or("")
    }

    static let inputs = Fields()
    /// The school that holds a new event; if omitted, the author's first.
    static let school = Input.identifier("school", .tr("Organised by")).optional
    private static let dayError = Phrase.tr("Choose a day from today on, within a year.")
    /// How far ahead one plans, in days.
    private static let maximumDaysAhead = 400

    let database: Database

    func hold(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let id = UUID.v7(at: visit.now)
        try await database.transaction { tx in
            let right = try PublishingRight(of: visit.viewer, in: tx)
            let chosen = reader[Self.school]
            guard let school = try chosen.map({ id in right.schools.first { $0.id == id } }) ?? visit.school(among: right.schools) else {
                throw Problem.badRequest
            }
            let facts = try Self.facts(reader, in: school.zone)
            try SchoolEvent(id: id, schoolID: school.id, facts: facts, version: 1, isCancelled: false)
                .hold(by: visit.viewer.personID, in: tx)
        }
        return .seeOther(Routes.address("/notifier/events/{event}", id, query: ["done": 1]))
    }

    func change(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("event")
        let reader = try await visit.formReader()
        try await database.transaction { tx in
            let found = try EventPage.Found(id, for: visit.viewer, in: tx)
            try found.checkChangeable(at: visit.now)
            try SchoolEvent.change(id, to: Self.facts(reader, in: found.school?.zone ?? visit.zone), in: tx)
        }
        return .seeOther(Routes.address("/notifier/events/{event}", id, query: ["done": 1]))
    }

    func cancel(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("event")
        try await database.transaction { tx in
            let found: EventPage.Found = try EventPage.Found(id, for: visit.viewer, in: tx)
            if found.isOwn, found.event.isCancelled { return }
            try found.checkChangeable(at: visit.now)
            try SchoolEvent.cancel(id, at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/notifier/events/{event}", id))
    }

    /// - Throws: `FieldErrors`, all of them at once.
    private static func facts(_ reader: FormReader, in zone: SchoolZone) throws -> SchoolEvent.Facts {
        // Today is that of the event's school, which need not be the visit's.
        let today = zone.day(of: reader.visit.now)
        let comingDay = inputs.day.checked(dayError) { day, _ in (0...maximumDaysAhead).contains(today.days(until: day)) }
        var errors = FieldErrors()
        if let begins = reader[inputs.begins], let ends = reader[inputs.ends], ends <= begins {
            errors[inputs.ends] = reader.visit.tr("It ends after it has begun.")
        }
        let (title, text, place, people, day, begins, ends) = try reader.read(
            inputs.headline, inputs.text, inputs.place, inputs.people, comingDay, inputs.begins, inputs.ends, besides: errors)
        return SchoolEvent.Facts(
            title: title, text: text, place: place, people: people, begins: zone.date(day, begins), ends: zone.date(day, ends))
    }
}
