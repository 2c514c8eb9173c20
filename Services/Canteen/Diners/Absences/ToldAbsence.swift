import Events
import Foundation
import Kernel

/// Days on which a child is said to be away: by a parent's note, or by a place on a trip, which is kept as a note.
struct ToldAbsence: Sendable {
    /// The stored reason of a trip.
    static let trip = "trip"

    let noteID: UUID
    let personID: UUID
    let schoolID: UUID
    let from: Day
    let until: Day
    var awayFrom: TimeOfDay?
    var awayUntil: TimeOfDay?
    let isWholeDays: Bool
    let reason: String
    let at: Date
    let ended: Bool
}

extension ToldAbsence {
    init(_ note: AbsenceNoteChanged) {
        self.init(
            noteID: note.noteID, personID: note.personID, schoolID: note.schoolID, from: note.from, until: note.mealsUntil ?? note.until,
            awayFrom: note.awayFrom, awayUntil: note.awayUntil, isWholeDays: note.isWholeDays,
            reason: note.reason.rawValue, at: note.at, ended: note.ended && note.mealsUntil == nil)
    }

    /// A trip that leaves the meals alone counts as ended.
    init(_ place: TripPlaceChanged) {
        self.init(
            noteID: place.placeID, personID: place.personID, schoolID: place.schoolID, from: place.from,
            until: place.until, isWholeDays: true, reason: Self.trip, at: place.at,
            ended: place.ended || !place.cancelsMeals)
    }
}
