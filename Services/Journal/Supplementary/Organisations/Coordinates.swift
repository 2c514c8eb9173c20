import Foundation
import Postgres
import Web

/// A point of the globe, in degrees: where lessons are, or where they suit a family (SE-10).
struct Coordinates: Sendable, Equatable {
    let latitude: Double
    let longitude: Double

    /// Nil for what lies nowhere on the globe, and where one of the two is missing.
    init?(_ latitude: Double?, _ longitude: Double?) {
        guard let latitude, let longitude, (-90...90).contains(latitude), (-180...180).contains(longitude) else { return nil }
        self.latitude = latitude
        self.longitude = longitude
    }

    /// Reads what maps give to be copied: `55.751244, 37.618423`.
    init?(_ typed: String) {
        let parts = typed.split { $0.isWhitespace || $0 == "," || $0 == ";" }
        guard parts.count == 2, parts.allSatisfy({ $0.utf8.allSatisfy { (48...57).contains($0) || $0 == 45 || $0 == 46 } }) else {
            return nil
        }
        self.init(Double(parts[0]), Double(parts[1]))
    }

    /// `55.7512, 37.6184`: to some ten metres.
    var text: String { "\(Self.short(latitude)), \(Self.short(longitude))" }

    private static func short(_ degrees: Double) -> String { "\((degrees * 10_000).rounded() / 10_000)" }

    /// Along the surface, in kilometres.
    func kilometres(to other: Coordinates) -> Double {
        func radians(_ degrees: Double) -> Double { degrees * .pi / 180 }
        let up = sin(radians(other.latitude - latitude) / 2)
        let aside = sin(radians(other.longitude - longitude) / 2)
        let part = up * up + cos(radians(latitude)) * cos(radians(other.latitude)) * aside * aside
        return 2 * Self.radius * asin(min(1, part.squareRoot()))
    }

    private static let radius = 6371.0

    /// The same from a place to the organisation that a statement calls `o`; null where either lies nowhere.
    static func kilometres(from place: Coordinates?) -> SQL {
        let latitude = place?.latitude
        let longitude = place?.longitude
        // `least` passes over null: it would make half the globe of what lies nowhere.
        return """
            (case when o.latitude is not null and \(latitude)::float8 is not null then 2 * \(radius)::float8 * asin(least(1::float8, sqrt(
                power(sin(radians(o.latitude - \(latitude)::float8) / 2), 2) + cos(radians(\(latitude)::float8)) * cos(radians(o.latitude))
                * power(sin(radians(o.longitude - \(longitude)::float8) / 2), 2)))) end)
            """
    }
}

extension Input<Coordinates?> {
    /// A place as a map gives it to be copied; nil where nothing is typed.
    static func coordinates(_ label: Phrase, hint: Phrase) -> Input {
        Input<String>.line("coordinates", label, maximumLength: 200, hint: hint).assisted(placeholder: .verbatim("55.7512, 37.6184"))
            .converted(.tr("Two numbers are expected, as in 55.7512, 37.6184."), read: { Coordinates($0) }, written: \.text).optional
    }
}
