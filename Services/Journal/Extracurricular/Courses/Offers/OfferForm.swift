import Directory
import Foundation
import JournalCore
import Kernel
import Web

/// The validated form of a course.
struct OfferForm: Sendable {
    static let inputs = OfferInputs()

    let title: String
    let kind: CourseOffer.Kind
    let about: String
    let grades: [Int]
    let teacher: UUID
    let times: [WeeklyTime]
    let periods: [ClosedRange<Day>]
    let smallest: Int
    let largest: Int
    let opens: Date
    let closes: Date

    /// Reads and validates the form.
    ///
    /// - Parameters:
    ///   - known: the existing course, which supplies the fields that the form omits; nil for a new course.
    ///   - taken: how many seats are already taken; the maximum size cannot be lower.
    init(_ reader: FormReader, _ known: CourseOffer?, staff: [PersonRecord], taken: Int = 0) throws {
        let inputs = Self.inputs
        let changeable = Self.inputs.changeable
        let visit = reader.visit
        let defaults = OfferInputs.Defaults(known, visit)
        var errors = FieldErrors()
        func read<Value>(_ input: Input<Value>, ifAbsent fallback: Value? = nil) -> Value? {
            if let fallback, !reader.has(input) { return fallback }
            return reader.read(input, noting: &errors)
        }
        func moment(_ day: Input<Day>, _ time: Input<TimeOfDay>, ifAbsent fallback: (day: Day, time: TimeOfDay)) -> Date? {
            let day = read(day, ifAbsent: fallback.day)
            let time = read(time, ifAbsent: fallback.time)
            guard let day, let time else { return nil }
            return visit.zone.date(day, time)
        }
        let title = read(changeable.title, ifAbsent: known?.title)
        let about = read(changeable.about, ifAbsent: known?.about)
        let teacher = read(changeable.teacher, ifAbsent: known?.teacherID)
        let smallest = read(changeable.smallest, ifAbsent: defaults.smallest)
        let largest = read(changeable.largest, ifAbsent: defaults.largest)
        let closes = moment(changeable.closesDay, changeable.closesTime, ifAbsent: defaults.closes)
        let kind = known?.kind ?? read(inputs.kind)
        let grades = known?.grades ?? read(inputs.grades)
        let times = known?.times ?? read(inputs.times)
        let opens = known?.opens ?? moment(inputs.opensDay, inputs.opensTime, ifAbsent: defaults.opens)
        let periods = known?.periods.map { $0.from...$0.until } ?? Self.periods(reader, noting: &errors)

        // Whoever has taught it until now may have left: then another is named.
        if !staff.contains(where: { $0.id == teacher }) { errors[changeable.teacher] = visit.tr("Choose a teacher of the school.") }
        if let largest, largest < taken {
            errors[changeable.largest] = visit.tr("A whole number from %@ to %@.", taken, CourseOffer.maximumPupils)
        } else if let smallest, let largest, largest < smallest {
            errors[changeable.largest] = visit.tr("Not less than the smallest number.")
        }
        if let opens, let closes, closes <= opens {
            errors[changeable.closesDay] = visit.tr("The end comes after the beginning.")
        } else if let closes, let begin = periods.map(\.lowerBound).min(), visit.zone.day(of: closes) > begin {
            errors[changeable.closesDay] = visit.tr("The sign-up ends before the course begins, or on its first day.")
        }
        guard errors.messages.isEmpty, let title, let kind, let about, let grades, let teacher, let times, let smallest, let largest,
            let opens, let closes
        else { throw errors }
        self.title = title
        self.kind = kind
        self.about = about
        self.grades = grades
        self.teacher = teacher
        self.times = times
        self.periods = periods
        self.smallest = smallest
        self.largest = largest
        self.opens = opens
        self.closes = closes
    }

    private static func periods(_ reader: FormReader, noting errors: inout FieldErrors) -> [ClosedRange<Day>] {
        let hasSecond = inputs.secondDays.contains { reader.sentText(of: $0)?.allSatisfy(\.isWhitespace) == false }
        return ([inputs.firstPeriod] + (hasSecond ? [OfferInputs.secondPeriod] : [])).compactMap { reader.read($0, noting: &errors) }
    }
}
