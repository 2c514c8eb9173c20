import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The handlers that take an answer: a parent's in the cabinet, and one on paper that the staff enter (PO-2, PO-3).
struct AnswerTrip: Sendable {
    let database: Database
    let places: TripPlaces

    static let inputs = TripAnswerInputs()
    static let paperInputs = TripPaperInputs()

    func answer(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = try visit.uuid("trip")
        let childID: UUID = try visit.uuid("child")
        let parent: UUID = visit.viewer.personID
        try await database.transaction { tx in
            guard let trip = try Trip.locked(id, by: parent, in: tx), !trip.announcement.isWithdrawn,
                let child = try Directory.child(childID, in: tx), trip.asks(about: child)
            else { throw Problem.notFound }
            try places.settle(trip, at: visit.now, in: tx)
            let consent: TripConsent = try TripConsent.all(of: trip, for: [childID], in: tx)[childID] ?? TripConsent()
            let isYes: Bool = try reader.read(Self.inputs.isYes)
            guard !trip.lostChildren.contains(childID) else {
                throw FieldErrors(Self.inputs.isYes, visit.tr("Your access to the child ends before that day, so you cannot answer."))
            }
            if let refusal = Self.refusal(of: isYes, reader, trip, consent) {
                throw FieldErrors(Self.inputs.isYes, refusal)
            }
            if isYes {
                let contact: String? = try reader.read(Self.inputs.contact)
                if contact == nil, trip.plan.asksContact {
                    throw FieldErrors(Self.inputs.contact, visit.tr("Write a number like +7 916 123-45-67."))
                }
                try TripContact.give(contact, for: childID, on: id, by: parent, at: visit.now, in: tx)
            }
            guard consent.answer(of: parent)?.isYes != isYes else { return }
            try TripAnswer(
                childID: childID, isYes: isYes, answeredBy: parent, isOnPaper: false, answeredAt: visit.now,
                consent: trip.plan.consent
            ).add(to: trip, in: tx)
            try Self.tell(.tripAnswered(title: trip.announcement.title, agrees: isYes), of: childID, on: trip, by: visit, in: tx)
            try places.settle(trip, isAnswerTold: true, at: visit.now, in: tx)
        }
        return TripPage.after(.answered, id)
    }

    private static func tell(_ deed: FamilyDeed, of child: UUID, on trip: Trip, by visit: Visit, in tx: borrowing Transaction) throws {
        try FamilyChange(about: trip.id, child: child, by: visit.viewer.personID, deed: deed, path: trip.announcement.address)
            .tell(at: visit.now, in: tx)
    }

    /// Returns why a parent's answer is not taken; nil if it is.
    private static func refusal(of isYes: Bool, _ reader: FormReader, _ trip: Trip, _ consent: TripConsent) -> String? {
        let visit: Visit = reader.visit
        if trip.isCancelled || trip.hasBegun(at: visit.now) {
            return visit.tr("Your answer was not saved: the trip has begun or is cancelled.")
        }
        let isLate: Bool = !trip.question.isOpen(at: visit.now)
        if isYes, reader[inputs.terms] != trip.terms {
            return visit.tr("The date, place or price changed while this page was open. Read it and answer again.")
        }
        if isYes, isLate, consent.answer(of: visit.viewer.personID)?.isYes != true {
            return visit.tr("Your answer was not saved: the last day for answers has passed.")
        }
        if !isYes, isLate, consent.standing == .agreed, trip.plan.price > .zero, !reader.has(inputs.isWarned) {
            return visit.tr("The last day for answers passed while this page was open. Read it and answer again.")
        }
        return nil
    }

    /// Takes a paper also after the deadline, since it may be brought on the morning of the trip.
    func enterPaper(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let id: UUID = try visit.uuid("trip")
        let inputs: TripPaperInputs = Self.paperInputs
        let isOverruled: Bool = try await database.transaction { tx in
            guard let trip = try Trip.locked(id, in: tx), let staff = try TripStaff(visit.viewer, of: trip, in: tx)
            else {
                throw Problem.notFound
            }
            guard trip.mayChange(at: visit.now) else { throw Problem.tripIsOver }
            let (pupil, verdict, contact) = try reader.read(inputs.pupil, inputs.verdict, inputs.contact)
            guard let child = try Directory.child(pupil, in: tx), trip.asks(about: child), staff.keeps(child) else {
                throw FieldErrors(inputs.pupil, visit.tr("Choose a pupil of this trip."))
            }
            guard reader[inputs.terms] == trip.terms else {
                throw FieldErrors(
                    inputs.verdict,
                    visit.tr("The date, place or price changed while this page was open. Read it and answer again."))
            }
            try places.settle(trip, at: visit.now, in: tx)
            let known: TripAnswer? = try TripConsent.all(of: trip, for: [pupil], in: tx)[pupil]?.answer(of: nil)
            if verdict == .yes, known?.isYes == false, reader.has(inputs.allowsSecondStep), !reader.has(inputs.isByRefuser) {
                throw FieldErrors(
                    inputs.isByRefuser, visit.tr("This pupil has a refusal on paper. Only the parent who signed it can take it back."))
            }
            if verdict == .remove {
                try TripAnswer.removePapers(of: pupil, on: trip, keepingRefusal: known?.isYes == true, in: tx)
            } else {
                let paper = TripAnswer(
                    childID: pupil, isYes: verdict == .yes, answeredBy: visit.viewer.personID, isOnPaper: true,
                    answeredAt: visit.now, consent: trip.plan.consent)
                if known?.isYes != paper.isYes || known?.answeredBy != paper.answeredBy {
                    try paper.add(to: trip, in: tx)
                }
                if paper.isYes, let contact {
                    try TripContact.give(contact, for: pupil, on: id, by: paper.answeredBy, at: visit.now, in: tx)
                }
            }
            let agrees: Bool? = verdict == .remove ? nil : verdict == .yes
            if agrees != known?.isYes {
                try Self.tell(.tripPaper(title: trip.announcement.title, agrees: agrees), of: pupil, on: trip, by: visit, in: tx)
            }
            try places.settle(trip, isAnswerTold: agrees != nil, at: visit.now, in: tx)
            return try verdict == .yes && TripConsent.all(of: trip, for: [pupil], in: tx)[pupil]?.standing == .refused
        }
        return TripPage.after(isOverruled ? .stillRefused : .saved, id)
    }
}
