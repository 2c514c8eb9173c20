/// Where the lessons of a ``SchoolWeek`` stand, by their indices.
struct WeekPlacement: Codable, Sendable, Equatable {
    /// One element for each lesson; nil for a lesson without a place.
    var places: [SchoolWeek.Place?] = []

    /// The place of a lesson. Setting one beyond the end leaves the lessons between without a place.
    subscript(lesson: Int) -> SchoolWeek.Place? {
        get { places.indices.contains(lesson) ? places[lesson] : nil }
        set {
            guard lesson >= 0 else { return }
            while places.count <= lesson { places.append(nil) }
            places[lesson] = newValue
        }
    }
}
