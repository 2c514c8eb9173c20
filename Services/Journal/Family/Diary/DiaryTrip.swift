import Foundation
import Kernel
import Web

/// A trip on one day of the diary.
struct DiaryTrip: Encodable, Sendable, Equatable {
    let title: String
    /// Its hours on that day, and where it goes.
    let detail: String

    static func of(_ trips: [TripPlace], on day: Day, _ visit: Visit) -> [DiaryTrip] {
        trips.compactMap { trip in
            guard let hours = trip.hours(on: day) else { return nil }
            let when: String =
                switch (hours.leaves, hours.returns) {
                case (let leaves?, let returns?): "\(leaves.text)–\(returns.text)"
                case (let leaves?, nil): visit.tr("departure at %@", leaves.text)
                case (nil, let returns?): visit.tr("return at %@", returns.text)
                case (nil, nil): visit.tr("the whole day")
                }
            let detail: String = trip.destination.isEmpty ? when : "\(when), \(trip.destination)"
            return DiaryTrip(title: trip.title, detail: detail)
        }
    }
}
