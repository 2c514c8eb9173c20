import CZip
public import Foundation

/// The parts of a ZIP archive, such as an office file, unpacked piece by piece and never beyond a limit.
public final class Archive {
    private let archive: OpaquePointer
    /// A copy of the archive's bytes, which libzip reads as long as the archive is open.
    private let bytes: UnsafeMutableRawPointer
    private var left: Int
    let budget: TableBudget
    /// The maximum number of entries, since finding one searches them all.
    private static let maximumEntries = 10_000

    /// Opens a ZIP in memory; nil when the bytes are no archive.
    public init?(_ data: Data, within budget: TableBudget = .command) {
        let bytes = UnsafeMutableRawPointer.allocate(byteCount: max(1, data.count), alignment: 1)
        data.copyBytes(to: UnsafeMutableRawBufferPointer(start: bytes, count: data.count))
        var error = zip_error_t()
        guard let source = zip_source_buffer_create(bytes, UInt64(data.count), 0, &error) else {
            bytes.deallocate()
            return nil
        }
        guard let archive = zip_open_from_source(source, ZIP_RDONLY, &error) else {
            zip_source_free(source)
            bytes.deallocate()
            return nil
        }
        self.archive = archive
        self.bytes = bytes
        self.budget = budget
        left = budget.unpacked
    }

    deinit {
        zip_discard(archive)
        bytes.deallocate()
    }

    public func contains(_ name: String) -> Bool { index(of: name) >= 0 }

    /// The names of the first ten thousand entries, without folders; `/` parts the folders in a name.
    public var names: [String] {
        (0..<UInt64(clamping: min(zip_get_num_entries(archive, 0), Int64(Self.maximumEntries))))
            .compactMap { zip_get_name(archive, $0, 0).map { String(cString: $0).replacing("\\", with: "/") } }
            .filter { !$0.hasSuffix("/") }
    }

    /// A part whole, whatever the case of its name; nil when there is none.
    ///
    /// - Throws: ``FileRefused`` when it is damaged, has a password, or unpacks to more than `limit` bytes.
    public func content(of name: String, limit: Int = TableLimits.bytes) throws(FileRefused) -> Data? {
        var content = Data()
        let isThere = try read(name) { (piece: UnsafeRawBufferPointer) throws(FileRefused) in
            guard content.count + piece.count <= limit else { throw TableLimits.tooLarge }
            content.append(contentsOf: piece)
        }
        return isThere ? content : nil
    }

    /// Returns an entry's index, negative if it is absent. It also tries the backslashes of some Windows programs.
    private func index(of name: String) -> Int64 {
        let index = zip_name_locate(archive, name, UInt32(ZIP_FL_NOCASE))
        return index >= 0 ? index : zip_name_locate(archive, name.replacing("/", with: "\\"), UInt32(ZIP_FL_NOCASE))
    }

    /// Unpacks an entry and passes it to `take` in chunks.
    ///
    /// - Returns: whether the entry exists.
    func read(_ name: String, _ take: (UnsafeRawBufferPointer) throws(FileRefused) -> Void) throws(FileRefused) -> Bool {
        guard zip_get_num_entries(archive, 0) <= Self.maximumEntries else { throw TableLimits.tooComplex }
        let index = index(of: name)
        guard index >= 0 else { return false }
        guard let file = zip_fopen_index(archive, UInt64(index), 0) else { throw Self.damaged }
        defer { zip_fclose(file) }
        let room = 1 << 16
        let piece = UnsafeMutableRawPointer.allocate(byteCount: room, alignment: 1)
        defer { piece.deallocate() }
        while true {
            let count = zip_fread(file, piece, UInt64(room))
            if count == 0 { return true }
            guard count > 0 else { throw Self.damaged }
            left -= Int(count)
            guard left >= 0 else { throw budget.refusal }
            try take(UnsafeRawBufferPointer(start: piece, count: Int(count)))
        }
    }

    static let locked = FileRefused(Sentence("The file has a password: open it, save it without one, and bring it again."))
    public static let damaged = FileRefused(
        Sentence("The file is damaged or has a password: open it, save it anew without one, and bring it again."))
}
