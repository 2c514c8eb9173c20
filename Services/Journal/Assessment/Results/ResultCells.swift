import Spreadsheet

extension TableCell {
    /// A mark as a number, so that an office program reckons with it; what is no number as a word.
    static func mark(_ value: String?) -> TableCell {
        guard let value else { return .empty }
        guard let number = Int(value) else { return .text(value) }
        return .number(number)
    }

    /// An average or a share in hundredths; empty where there is none.
    static func average(_ hundredths: Int?) -> TableCell {
        guard let hundredths else { return .empty }
        return .hundredths(hundredths)
    }
}
