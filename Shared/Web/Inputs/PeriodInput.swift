public import Kernel

/// Two fields that name a first and a last day.
public struct PeriodInput: ReadableInput {
    public let first: Input<Day>
    public let last: Input<Day>
    private let maximumDays: Int
    private let error: Phrase?

    /// - Parameters:
    ///   - first: the field of the first day.
    ///   - last: the field of the last day. Where it is not required (`mayBeOneDay`), an empty one means the first day.
    ///   - maximumDays: how many days the last may lie behind the first.
    ///   - mayBeOneDay: whether the last day may be left empty.
    ///   - error: stands beside the last day when it is too early or too late; a general sentence otherwise.
    public init(_ first: Input<Day>, _ last: Input<Day>, maximumDays: Int, mayBeOneDay: Bool = false, error: Phrase? = nil) {
        self.first = first
        self.last = last.changed { $0.definition.isRequired = !mayBeOneDay }
        self.maximumDays = maximumDays
        self.error = error
    }

    public func value(in reader: FormReader, noting errors: inout FieldErrors) -> ClosedRange<Day>? {
        let from = first.value(in: reader, noting: &errors)
        let until =
            last.definition.isRequired
            ? last.value(in: reader, noting: &errors) : last.optional.value(in: reader, noting: &errors).flatMap { $0 ?? from }
        guard let from, let until else { return nil }
        guard (0...maximumDays).contains(from.days(until: until)) else {
            let general: Phrase =
                until < from ? .tr("The last day is before the first.") : .tr("At most %@ days after the first day.", maximumDays)
            errors[last] = (error ?? general).text(for: reader.visit)
            return nil
        }
        return from...until
    }
}
