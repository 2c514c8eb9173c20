import Foundation
import Postgres
import Web

/// A point of the globe, in degrees: where lessons are, or where they suit a family (SE-10).
struct Coordinates: Sendable, Equatable {
    let latitude: Double
    let longitude: Double

    /// Fails when either value is missing or out of range.
    init?(_ latitude: Double?, _ longitude: Double?) {
        guard let latitude, let longitude, (-90...90).contains(latitude), (-180...180).contains(longitude) else { return nil }
        self.latitude = latitude
        self.longitude = longitude
    }

    /// Parses coordinates as map applications copy them: `55.751244, 37.618423`.
    init?(_ typed: String) {
        let parts = typed.split { $0.isWhitespace || $0 == "," || $0 == ";" }
        guard parts.count == 2, parts.allSatisfy({ $0.utf8.allSatisfy { (48...57).contains($0) || $0 == 45 || $0 == 46 } }) else {
            return nil
        }
        self.init(Double(parts[0]), Double(parts[1]))
    }

    /// The coordinates rounded to about ten metres: `55.7512, 37.6184`.
    var text: String { "\(Self.short(latitude)), \(Self.short(longitude))" }

    private static func short(_ degrees: Double) -> String { "\((degrees * 10_000).rounded() / 10_000)" }

    /// Returns the great-circle distance to another point, in kilometres.
    func kilometres(to other: Coordinates) -> Double {
        func radians(_ degrees: Double) -> Double { degrees * .pi / 180 }
        let up = sin(radians(other.latitude - latitude) / 2)
        let aside = sin(radians(other.longitude - longitude) / 2)
        let part = up * up + cos(radians(latitude)) * cos(radians(other.latitude)) * aside * aside
        return 2 * Self.radius * asin(min(1, part.squareRoot()))
    }

    private static let radius = 6371.0

    /// Returns the SQL for the kilometres from a place to the organisation aliased as `o`; null if either is unknown.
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
    /// Returns an optional field for coordinates as map applications copy them.
    static func coordinates(_ label: Phrase, hint: Phrase) -> Input {
        Input<String>.line("coordinates", label, maximumLength: 200, hint: hint).assisted(placeholder: .verbatim("55.7512, 37.6184"))
            .converted(.tr("Two numbers are expected, as in 55.7512, 37.6184."), read: { Coordinates($0) }, written: \.text).optional
    }
}
