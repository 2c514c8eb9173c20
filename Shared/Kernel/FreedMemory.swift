import Foundation

/// Returns freed memory to the system, which glibc otherwise keeps for the thread that used it.
public func returnFreedMemory() {
    // Swift's module of glibc does not declare this function.
    guard let trim: UnsafeMutableRawPointer = dlsym(nil, "malloc_trim") else { return }
    _ = unsafeBitCast(trim, to: (@convention(c) (Int) -> Int32).self)(0)
}
