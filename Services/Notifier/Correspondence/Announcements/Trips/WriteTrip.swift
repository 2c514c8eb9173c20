import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Web

/// The handlers with which the staff make, change and cancel a trip, and remind the silent.
struct WriteTrip: Sendable {
    let database: Database
    let asking: AskFamilies
    let places: TripPlaces

    static let inputs = TripInputs()

    func make(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = .v7(at: visit.now)
        try await database.transaction { tx in
            let classes: [ClassRecord] = try Self.classes(in: reader, tx)
            guard let first = classes.first, let school = try Directory.school(first.schoolID, in: tx) else {
                throw Problem.notFound
            }
            let draft = try TripDraft(reader, at: school, changing: nil)
            let people: [Audience.People] = [.guardians, .pupils, .classTeachers]
            let announcement = Announcement(
                id: id, schoolID: school.id, writtenBy: visit.viewer.personID, title: draft.title,
                text: draft.plan.announced(visit.format),
                audiences: Set(people.flatMap { kind in classes.map { Audience(kind, $0.id) } }),
                asksConfirmation: false,
                publishedAt: visit.now, lastDay: draft.plan.until, isWithdrawn: false, readAt: nil, confirmedAt: nil,
                kind: .trip)
            // Who is asked depends on the trip's day, so that is stored first.
            try announcement.publish(in: tx)
            try draft.plan.store(id, terms: 1, zone: school.zone, in: tx)
            try asking.ask(announcement, until: draft.closesAt, at: visit.now, in: tx)
        }
        return TripPage.after(.published, id)
    }

    private static func classes(in reader: FormReader, _ tx: borrowing Transaction) throws -> [ClassRecord] {
        let visit: Visit = reader.visit
        let own: [ClassRecord] = try AnnouncementPlaces(of: visit.viewer, in: tx).classes
        let sent: [UUID] = try reader.read(inputs.classes)
        let named: Set<UUID> = Set(sent)
        let chosen: [ClassRecord] = named.isEmpty && own.count == 1 ? own : own.filter { named.contains($0.id) }
        guard chosen.count >= named.count else { throw Problem.badRequest }
        guard Set(chosen.map(\.schoolID)).count == 1 else {
            throw FieldErrors(inputs.classes, visit.tr("Choose the classes that go, all of one school."))
        }
        return chosen
    }

    func change(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = try visit.uuid("trip")
        let outcome: TripPage.Outcome? = try await database.transaction { tx -> TripPage.Outcome? in
            let before: Trip = try Self.led(id, by: visit, in: tx)
            guard before.mayEdit(at: visit.now) else { throw Problem.tripIsOver }
            guard let school = try Directory.school(before.announcement.schoolID, in: tx) else {
                throw Problem.notFound
            }
            let draft = try TripDraft(reader, at: school, changing: before)
            guard !draft.needsSecondStep else { return nil }
            try store(draft, over: before, for: visit, in: tx)
            return draft.revision.map { $0.asksAgain ? .askedAgain : .corrected } ?? .saved
        }
        guard let outcome else { return .page(try await WriteTripPage(changing: id, for: visit, database, isSecondStep: true)) }
        return TripPage.after(outcome, id)
    }

    private func store(_ draft: TripDraft, over before: Trip, for visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = before.id
        let plan: TripPlan = draft.plan
        let asksAgain: Bool = draft.revision?.asksAgain == true
        // A place that an order has just ended gets its own letter first.
        try places.settle(before, at: visit.now, in: tx)
        if asksAgain { try FamilyChange.retire(about: id, onlyConsents: true, in: tx) }
        // The trigger `trip_terms_changed` carries the refusals over to new terms.
        try plan.store(id, terms: before.terms + (asksAgain ? 1 : 0), zone: before.zone, in: tx)
        try draft.revision?.add(to: id, in: tx)
        try tx.execute(
            """
            update announcement set title = \(draft.title), body = \(plan.announced(visit.format)), last_on = \(plan.until)
            where id = \(id)
            """)
        try Question.close(id, at: draft.closesAt, in: tx)
        guard let trip = try Trip.one(id, in: tx) else { throw Problem.notFound }
        try places.settle(trip, isChanged: plan != before.plan || draft.title != before.announcement.title, at: visit.now, in: tx)
        if draft.revision != nil { try asking.tellOfCorrection(id, at: visit.now, in: tx) }
    }

    func cancel(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("trip")
        try await database.transaction { tx in
            let trip: Trip = try Self.led(id, by: visit, in: tx)
            guard trip.isCancelled || trip.mayCancel(at: visit.now) else { throw Problem.tripIsOver }
            try cancel(id, at: visit.now, in: tx)
        }
        return .seeOther(AnnouncementKind.trip.address(of: id))
    }

    /// Ends all places and tells the families. A trip that is long over stays as it was.
    func cancel(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        guard try Trip.locked(id, in: tx)?.mayCancel(at: now) == true else { return }
        try asking.cancel(id, at: now, in: tx)
        if let trip = try Trip.one(id, in: tx) { try places.settle(trip, at: now, in: tx) }
    }

    /// Names another leader, and publishes the places with him.
    func nameLeader(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = try visit.uuid("trip")
        try await database.transaction { tx in
            let before: Trip = try Self.led(id, by: visit, in: tx)
            guard before.mayChange(at: visit.now) else { throw Problem.tripIsOver }
            // A place that an order has just ended gets its own letter first.
            try places.settle(before, at: visit.now, in: tx)
            guard try Leadership.name(from: reader, for: before.announcement, asking.copies, in: tx), let trip = try Trip.one(id, in: tx)
            else { return }
            try places.settle(trip, isChanged: true, at: visit.now, in: tx)
        }
        return TripPage.after(.saved, id)
    }

    func remind(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("trip")
        let outcome: AskFamilies.Reminding = try await database.transaction { tx in
            try asking.remind(Self.led(id, by: visit, in: tx).id, at: visit.now, in: tx)
        }
        guard case .reminded = outcome else { return .seeOther(AnnouncementKind.trip.address(of: id)) }
        return TripPage.after(.reminded, id)
    }

    /// Returns a trip that the user leads, locked.
    private static func led(_ id: UUID, by visit: Visit, in tx: borrowing Transaction) throws -> Trip {
        guard let trip = try Trip.locked(id, in: tx), try TripStaff(visit.viewer, of: trip, in: tx)?.leads == true
        else {
            throw Problem.notFound
        }
        return trip
    }
}

extension WriteTrip {
    init(_ parts: Parts) {
        let copies = SendCopies(parts)
        self.init(
            database: parts.database, asking: AskFamilies(copies: copies),
            places: TripPlaces(outbox: parts.outbox, losses: LostTripPlace(copies: copies)))
    }
}

extension Problem {
    static var tripIsOver: Problem { Problem(.conflict, "The trip is over or cancelled") }
}
