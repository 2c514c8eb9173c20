import Events
import Kernel
import Web

extension Absence {
    /// Returns the tag about this absence that the class teacher and the tutor see beside the pupil's name.
    func tag(_ visit: Visit) -> Tag {
        if isTakenBack, isInTime == true {
            guard !isTrip else { return .wait(visit.tr("was to go on a trip, no meal was ordered")) }
            return .wait(visit.tr("the note was taken back, no meal was ordered"))
        }
        let why =
            switch reason {
            case .illness: visit.tr("ill")
            case .doctor: visit.tr("at the doctor's")
            case .competition: visit.tr("at a competition")
            case .family, .other: isTrip ? visit.tr("on a trip") : visit.tr("absent")
            }
        guard let isInTime else {
            let hours = [from.map { visit.tr("from %@", $0.text) }, until.map { visit.tr("until %@", $0.text) }].compactMap(\.self)
            return .plain(([why] + hours).joined(separator: " "))
        }
        return isInTime ? .plain(why) : .wait(visit.tr("%@, reported after cooking had started", why))
    }
}
