public import Configuration

/// For how many days rows of one kind are kept: a setting whose value 0 keeps them for ever.
public struct RetentionTerm: Sendable {
    /// The longest term, a century; anything longer is a typo.
    private static let maximumDays = 36_500

    /// The key to list among the service's settings.
    public let setting: Setting

    /// - Parameters:
    ///   - key: `retention.passageDays`.
    ///   - rows: what is kept, for the help.
    ///   - defaultDays: the term when none is configured; 0 keeps the rows for ever.
    ///   - minimumDays: a shorter term stops the start.
    public init(_ key: String, of rows: String, defaultDays: Int, minimumDays: Int) {
        var setting = Setting(key, "days to keep \(rows); at least \(minimumDays), or 0 for ever", .number, default: "\(defaultDays)")
        setting.rangeBesideZero = minimumDays...Self.maximumDays
        self.setting = setting
    }

    /// Returns the configured number of days; nil when rows are kept for ever.
    public func days(in reader: ConfigReader) -> Int? {
        reader.int(forKey: ConfigKey(setting.key)).flatMap { $0 > 0 ? $0 : nil }
    }
}
